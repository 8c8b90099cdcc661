"""The gRPC server: who may call, which process evaluates, new rules, graceful stop. It contains no policy."""

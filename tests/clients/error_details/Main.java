// Checks the server's health, sends an empty request, and prints the field from the details of the error.
import com.google.rpc.BadRequest;
import io.grpc.*;
import io.grpc.health.v1.*;
import io.grpc.protobuf.StatusProto;
import podlaw.v1.*;

void main(String[] arguments) throws Exception {
  var channel = Grpc.newChannelBuilder(arguments[0], InsecureChannelCredentials.create()).build();
  IO.println(HealthGrpc.newBlockingStub(channel).check(HealthCheckRequest.getDefaultInstance()).getStatus());
  try {
    PolicyServiceGrpc.newBlockingStub(channel).evaluate(EvaluateRequest.getDefaultInstance());
  } catch (StatusRuntimeException error) {
    for (var detail : StatusProto.fromThrowable(error).getDetailsList()) {
      if (detail.is(BadRequest.class)) IO.println(detail.unpack(BadRequest.class).getFieldViolations(0).getField());
    }
  }
  channel.shutdown();
}

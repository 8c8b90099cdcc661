"""The parts of ``podlaw cases`` that only the command line needs."""

"""The parts of ``podlaw cases`` that only the command line needs. Start at ``cli/commands/replay.py``."""

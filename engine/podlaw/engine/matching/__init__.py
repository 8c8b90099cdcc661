"""Match rows of small numbers against rules, with the durable_rules engine. Start at :mod:`.matcher`.

See README.md beside this file for the engine's hazards and where each is guarded.
"""

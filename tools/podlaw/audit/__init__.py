"""The parts of ``podlaw audit``, which asks one question about many Pods, and counts the answers.

``_audit`` in :mod:`podlaw.cli.commands.audit` tells the story. The input can be larger than the memory, so it is read
several times:

1. :mod:`.survey` splits the files into parts, and collects the LimitRanges, quotas and classes.
2. :mod:`.counting` evaluates the Pods that exist, in any order and any process, and tallies :mod:`.rows`.
3. :mod:`.namespaces` sends all other objects through the pipeline of `evaluate`, one namespace at a time.
4. :mod:`.nodes` and :mod:`.remarks` add evictions, and what the input lacks.
5. :mod:`.summary` groups the tally for the report.
"""

"""The parts of ``podlaw audit``, which asks one question about many Pods, and counts the answers.

``_audit`` in :mod:`podlaw.cli.commands.audit` tells the story. The input can be larger than the memory, so it is read
several times:

1. :mod:`.survey` splits the files into parts, and collects the LimitRanges, quotas and classes.
2. :mod:`.counting` evaluates the objects of each part, in any order and any process, and tallies :mod:`.rows`.
3. :mod:`.namespaces` and :mod:`.nodes` add what takes all objects of a namespace or node together.
4. :mod:`.remarks` and :mod:`.failed_pods` add what the input lacks, and what its statuses report.
5. :mod:`.summary` groups the tally for the report.
"""

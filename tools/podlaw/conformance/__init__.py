"""Records and replays cases, and compares new answers with the recorded ones.

Start reading at :mod:`.replaying`, which gets podlaw's answers from :mod:`podlaw.cases.answering`. The folders are:

- :mod:`.case_files` reads files of cases, and selects the shipped ones.
- :mod:`.clusters` gets the answers of a real cluster.
- :mod:`.servers` judges another server.
"""

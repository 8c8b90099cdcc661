"""What Ray prints is not part of the report."""

import os
import sys

from podlaw.audit.running import counted
from podlaw.cli.commands import audit
from podlaw.cli.main import main
from tests.places import ROOT


def test_messages_go_to_standard_error(capfd, monkeypatch):
    def count_noisily(question, parts, _options):
        sys.stdout.write("from Python\n")
        os.write(1, b"from C++\n")
        return counted(question, parts, 1)

    command = ["audit", "-f", str(ROOT / "examples" / "workloads"), "-o", "jsonl"]
    main(command)
    report = capfd.readouterr().out

    monkeypatch.setattr(audit, "check_address", lambda _: None)
    monkeypatch.setattr(audit, "_count_parts", count_noisily)
    main([*command, "--ray", "auto"])
    assert capfd.readouterr() == (report, "from Python\nfrom C++\n")

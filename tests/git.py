"""Runs git, which the README does not require."""

import shutil
import subprocess

import pytest


def git(*words, stdin=None):
    """Return the output of git in the current folder. Without git, skip the test."""
    if not shutil.which("git"):
        pytest.skip("needs git")
    command = "git", "-c", "user.name=test", "-c", "user.email=test@example.com", *words
    return subprocess.run(command, input=stdin, stdout=subprocess.PIPE, text=True, check=True).stdout

"""The language server for rule files: translates between the protocol and :mod:`podlaw.authoring.editing`.

A *quick check* follows each pause in typing, and reads only the text. A *full check* also runs the examples. It starts
in the background when a file is opened, saved or closed.
"""

import asyncio
import os
import re
import sys
from collections import defaultdict
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from typing import Final, NamedTuple

from lsprotocol import types
from pygls import uris
from pygls.lsp.server import LanguageServer

from podlaw.authoring.editing.open_folder import OpenFolder, folder_of, saved_text
from podlaw.authoring.editing.suggestions import Suggestion, suggestions, word_at
from podlaw.authoring.editing.vocabulary_words import Role, Word
from podlaw.cli.commands.check import hints_about, problems_of
from podlaw.cli.output.frames import token_length
from podlaw.engine import Policy, PolicyError, Problem
from podlaw.engine.syntax.rule_files import MANIFEST, RuleFiles

_PAUSE_SECONDS: Final = 0.05
"""How long a check waits for the next keystroke."""
_LINE_END: Final = re.compile(r"\r\n?|\n")
_RULE_SET: Final = re.compile(r"^ruleset:", re.MULTILINE)
_SYMBOLS: Final = {
    Role.VARIABLE: types.CompletionItemKind.Variable,
    Role.FIELD: types.CompletionItemKind.Field,
    Role.FACT: types.CompletionItemKind.Struct,
    Role.DEFINITION: types.CompletionItemKind.Property,
    Role.FUNCTION: types.CompletionItemKind.Function,
    Role.VALUE: types.CompletionItemKind.EnumMember,
    Role.KEY: types.CompletionItemKind.Property,
    Role.KEYWORD: types.CompletionItemKind.Keyword,
}
"""The editor's icon for each role of a word. Completions are sorted in this order."""

_Findings = dict[Problem, types.DiagnosticSeverity]


@dataclass(slots=True)
class _Folder:
    """An open rules folder, and the state of its checks."""

    rules: OpenFolder
    quick_findings: _Findings = field(default_factory=dict)
    full_findings: _Findings = field(default_factory=dict)
    """What only the last full check found."""
    marked_files: set[Path] = field(default_factory=set)
    """The files in which the editor may be showing diagnostics."""
    quick_check_timer: asyncio.TimerHandle | None = None
    full_check: asyncio.Future[_Findings] | None = None


class _Match(NamedTuple):
    """A word of the rule language that is at the cursor, or could be typed there, with its range in the text."""

    folder: OpenFolder
    word: Word
    span: types.Range


class RuleServer:
    """Serves any number of rules folders. An open file belongs to the rules folder that contains it."""

    def __init__(self) -> None:
        self.server = LanguageServer("podlaw", "", text_document_sync_kind=types.TextDocumentSyncKind.Full)
        self._texts: dict[Path, str] = {}
        self._uris: dict[Path, str] = {}
        self._folders: dict[Path, _Folder] = {}
        self._folder_by_file: dict[Path, _Folder] = {}
        self._executor = ThreadPoolExecutor(1)

        feature = self.server.feature
        triggers = types.CompletionOptions(trigger_characters=[".", "{", '"'])
        # pygls sets attributes on its handlers, which bound methods do not allow, so `partial` wraps them.
        feature(types.TEXT_DOCUMENT_DID_OPEN)(partial(self._on_change))
        feature(types.TEXT_DOCUMENT_DID_CHANGE)(partial(self._on_change))
        feature(types.TEXT_DOCUMENT_DID_SAVE)(partial(self._on_save))
        feature(types.TEXT_DOCUMENT_DID_CLOSE)(partial(self._on_close))
        feature(types.TEXT_DOCUMENT_COMPLETION, triggers)(partial(self._on_completion))
        feature(types.TEXT_DOCUMENT_HOVER)(partial(self._on_hover))
        feature(types.TEXT_DOCUMENT_DEFINITION)(partial(self._on_definition))

    def run(self) -> None:
        """Serve on standard input and output, until the editor ends."""
        try:
            with os.fdopen(os.dup(sys.stdout.fileno()), "wb") as output:  # pygls closes it
                self.server.start_io(stdout=output)
        finally:
            self._executor.shutdown(cancel_futures=True)

    def _on_change(self, params: types.DidOpenTextDocumentParams | types.DidChangeTextDocumentParams) -> None:
        uri = params.text_document.uri
        path = _to_path(uri)
        if path is None:
            return
        self._texts[path] = self.server.workspace.get_text_document(uri).source
        self._uris[path] = uri

        folder = self._find_folder(path)
        if folder is None:
            self._publish(path, self._check_stray_file(path))
        elif isinstance(params, types.DidOpenTextDocumentParams):
            self._start_full_check(folder)
        else:
            # The edit has outdated what the examples said about this file.
            folder.full_findings = {
                problem: severity
                for problem, severity in folder.full_findings.items()
                if folder.rules.path_of(problem.file) != path
            }
            self._schedule_quick_check(folder)

    def _on_save(self, params: types.DidSaveTextDocumentParams) -> None:
        path = _to_path(params.text_document.uri)
        if path and (folder := self._find_folder(path)):
            self._start_full_check(folder)

    def _on_close(self, params: types.DidCloseTextDocumentParams) -> None:
        path = _to_path(params.text_document.uri)
        if path is None or path not in self._texts:
            return
        del self._texts[path]
        if folder := self._folder_by_file.pop(path, None):
            self._start_full_check(folder)  # now the text on disk counts again
        else:
            self._publish(path, {})

    def _find_folder(self, path: Path) -> _Folder | None:
        """Return the folder of a file. An open file keeps it, also while its ``policy.yaml`` is broken."""
        if path in self._folder_by_file:
            return self._folder_by_file[path]
        folder_path = folder_of(path, self._encode_open_files())
        if folder_path is None:
            return None

        folder = self._folders.setdefault(folder_path, _Folder(OpenFolder(folder_path)))
        folder.marked_files.add(path)
        self._folder_by_file[path] = folder
        return folder

    def _check_stray_file(self, path: Path) -> _Findings:
        """Warn about a rule set outside any rules folder; other YAML files get no diagnostics."""
        if not _RULE_SET.search(self._texts[path]):
            return {}
        message = f"there is no {MANIFEST} in or above this folder"
        problem = Problem("", 1, 1, message, "`podlaw rules init DIR` creates one")
        return {problem: types.DiagnosticSeverity.Warning}

    def _encode_open_files(self) -> dict[Path, bytes]:
        return {path: text.encode(errors="replace") for path, text in self._texts.items()}

    def _schedule_quick_check(self, folder: _Folder) -> None:
        if folder.quick_check_timer:
            folder.quick_check_timer.cancel()
        folder.quick_check_timer = asyncio.get_running_loop().call_later(_PAUSE_SECONDS, self._run_quick_check, folder)

    def _run_quick_check(self, folder: _Folder) -> bool:
        """Show the problems of the text, and return whether examples can run."""
        if folder.quick_check_timer:
            folder.quick_check_timer.cancel()
            folder.quick_check_timer = None

        errors = folder.rules.update(self._encode_open_files())
        folder.quick_findings = dict.fromkeys(errors, types.DiagnosticSeverity.Error)
        if not errors:
            folder.quick_findings |= dict.fromkeys(folder.rules.unused(), types.DiagnosticSeverity.Warning)
            folder.quick_findings |= dict.fromkeys(folder.rules.hints(), types.DiagnosticSeverity.Information)
        self._publish_folder(folder)
        return not errors

    def _start_full_check(self, folder: _Folder) -> None:
        """Check the text, then run the examples in the background."""
        if folder.full_check:
            folder.full_check.cancel()
        folder.full_findings = {}
        if not self._run_quick_check(folder):
            return

        files = folder.rules.files
        folder.full_check = asyncio.get_running_loop().run_in_executor(self._executor, _run_full_check, files)
        folder.full_check.add_done_callback(partial(self._finish_full_check, folder, files, set(folder.quick_findings)))

    def _finish_full_check(
        self, folder: _Folder, checked_files: RuleFiles, already_shown: set[Problem], check: asyncio.Future[_Findings]
    ) -> None:
        if check is not folder.full_check or check.cancelled():
            return  # a newer check has replaced it
        edited_meanwhile = {file.name for file in set(checked_files.files).difference(folder.rules.files.files)}
        folder.full_findings = {
            problem: severity
            for problem, severity in check.result().items()
            if problem not in already_shown and problem.file not in edited_meanwhile
        }
        self._publish_folder(folder)

    def _publish_folder(self, folder: _Folder) -> None:
        by_path: dict[Path, _Findings] = defaultdict(dict)
        for problem, severity in (folder.full_findings | folder.quick_findings).items():
            by_path[folder.rules.path_of(problem.file)][problem] = severity

        # An editor keeps the diagnostics of a file until it gets an empty list.
        open_files = {path for path, owner in self._folder_by_file.items() if owner is folder}
        for path in sorted(folder.marked_files | open_files | by_path.keys()):
            self._publish(path, by_path.get(path, {}))
        folder.marked_files = set(by_path)

    def _publish(self, path: Path, findings: _Findings) -> None:
        lines = self._read_lines(path) if findings else []
        diagnostics = []
        for problem, severity in sorted(findings.items()):
            message = "\n".join(filter(None, (problem.message, problem.hint)))
            diagnostics.append(types.Diagnostic(self._locate(problem, lines), message, severity, source="podlaw"))
        self.server.text_document_publish_diagnostics(types.PublishDiagnosticsParams(self._to_uri(path), diagnostics))

    def _locate(self, problem: Problem, lines: list[str]) -> types.Range:
        """Return the range to underline for a problem, moved into the text if it lies outside."""
        line_index = min(max(problem.line, 1), len(lines)) - 1
        line = lines[line_index]
        column = problem.column - 1
        if line.startswith("\ufeff"):
            column += 1  # problems do not count a byte order mark
        start = max(0, min(column, len(line) - 1))
        end = start + token_length(line, start, problem.written)
        return self._make_range(lines, line_index, start, end)

    def _on_completion(self, params: types.CompletionParams) -> list[types.CompletionItem]:
        roles = list(_SYMBOLS)
        return [
            types.CompletionItem(
                word.name,
                kind=_SYMBOLS[word.role],
                detail=word.signature,
                documentation=word.about or None,
                sort_text=f"{roles.index(word.role)}{word.name}",
                text_edit=types.TextEdit(span, word.name),
            )
            for _, word, span in self._find_words(params, suggestions)
        ]

    def _on_hover(self, params: types.HoverParams) -> types.Hover | None:
        for _, word, span in self._find_words(params, word_at):
            if word.type or word.about:
                text = f"```\n{word.signature}\n```\n{word.about}".rstrip()
                return types.Hover(types.MarkupContent(types.MarkupKind.Markdown, text), span)
        return None

    def _on_definition(self, params: types.DefinitionParams) -> types.Location | None:
        for folder, word, _ in self._find_words(params, word_at):
            if word.place:
                path = folder.path_of(word.place.file)
                lines = self._read_lines(path)
                line_index = min(word.place.line, len(lines)) - 1
                column = word.place.column - 1
                return types.Location(self._to_uri(path), self._make_range(lines, line_index, column, column))
        return None

    def _find_words(
        self,
        params: types.CompletionParams | types.HoverParams | types.DefinitionParams,
        find: Callable[[OpenFolder, str, list[str], int, int], Iterable[Suggestion]],
    ) -> list[_Match]:
        """Call ``find`` for the position of a request, and convert between its columns and the editor's."""
        path = _to_path(params.text_document.uri)
        if path is None or path not in self._folder_by_file:
            return []
        folder = self._folder_by_file[path]
        if folder.quick_check_timer:
            self._run_quick_check(folder)  # so that the words include what was just typed

        lines = self._read_lines(path)
        line_index = params.position.line
        file_name = folder.rules.name_of(path)
        if not file_name or line_index >= len(lines):
            return []

        column = self._to_column(lines[line_index], params.position.character)
        matches = []
        for suggestion in find(folder.rules, file_name, lines, line_index, column):
            span = self._make_range(lines, line_index, suggestion.start, suggestion.end)
            matches.append(_Match(folder.rules, suggestion.word, span))
        return matches

    def _to_column(self, line: str, editor_offset: int) -> int:
        """Return the column at an offset in the units of the editor, usually those of UTF-16."""
        codec = self.server.workspace.position_codec
        offset = min(editor_offset, codec.client_num_units(line))  # beyond the end, pygls would go back one too far
        return codec.position_from_client_units([line], types.Position(0, offset)).character

    def _make_range(self, lines: list[str], line_index: int, start: int, end: int) -> types.Range:
        span = types.Range(types.Position(line_index, start), types.Position(line_index, end))
        return self.server.workspace.position_codec.range_to_client_units(lines, span)

    def _read_lines(self, path: Path) -> list[str]:
        text = self._texts[path] if path in self._texts else saved_text(path)
        return _LINE_END.split(text)

    def _to_uri(self, path: Path) -> str:
        return self._uris.get(path) or path.as_uri()


def _to_path(uri: str) -> Path | None:
    """Return the YAML file that a URI names; None for anything else, such as a revision in a diff."""
    if uris.uri_scheme(uri) != "file":
        return None
    name = uris.to_fs_path(uri)
    if name and name.lower().endswith((".yaml", ".yml")):
        return Path(name)
    return None


def _run_full_check(files: RuleFiles) -> _Findings:
    """Return what ``podlaw rules check`` reports."""
    try:
        with closing(Policy.from_files(files)) as policy:
            hints = dict.fromkeys(hints_about(policy), types.DiagnosticSeverity.Information)
            warnings: list[Problem] = []
            errors = dict.fromkeys(problems_of(policy, warnings.append), types.DiagnosticSeverity.Error)
            return hints | dict.fromkeys(warnings, types.DiagnosticSeverity.Warning) | errors
    except PolicyError as error:
        return dict.fromkeys(error.problems, types.DiagnosticSeverity.Error)

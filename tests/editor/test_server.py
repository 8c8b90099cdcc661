"""``podlaw lsp`` as an editor sees it."""

import asyncio
import sys
from contextlib import asynccontextmanager

import pytest
from lsprotocol import types
from pytest_lsp import ClientServerConfig, client_capabilities

from tests.authoring import outdated_folder
from tests.editor.house import FILES, MISTAKES, marked, write_house
from tests.places import RULES

pytestmark = pytest.mark.long


class Editor:
    def __init__(self, client, folder):
        self.client, self.folder, self.version = client, folder, 0

    def uri(self, file):
        return (self.folder / file).as_uri()

    def open(self, file, text):
        item = types.TextDocumentItem(self.uri(file), "yaml", 0, text)
        self.client.text_document_did_open(types.DidOpenTextDocumentParams(item))

    def type(self, file, text):
        self.version += 1
        document = types.VersionedTextDocumentIdentifier(self.version, self.uri(file))
        change = types.TextDocumentContentChangeWholeDocument(text)
        self.client.text_document_did_change(types.DidChangeTextDocumentParams(document, [change]))

    def document(self, file):
        return types.TextDocumentIdentifier(self.uri(file))

    async def shows(self, file, words):
        """Wait for the diagnostics of a file that contain some words; with None, until it has none."""
        while True:
            shown = self.client.diagnostics.get(self.uri(file))
            if found := [each for each in shown or () if words and words in each.message]:
                return found
            if words is None and shown is not None and not shown:
                return []
            await self.client.wait_for_notification(types.TEXT_DOCUMENT_PUBLISH_DIAGNOSTICS)


@asynccontextmanager
async def editor_of(folder):
    client = await ClientServerConfig([sys.executable, "-m", "podlaw", "lsp"]).start()
    try:
        async with asyncio.timeout(240):
            await client.initialize_session(types.InitializeParams(client_capabilities("visual-studio-code")))
            yield Editor(client, folder)
    finally:
        await client.shutdown_session()
        await client.stop()
    assert client._server.returncode == 0  # noqa: SLF001
    assert [message.message for message in client.messages] == []


@pytest.mark.slowest
def test_each_mistake_shows_while_typing_and_goes_away(tmp_path):
    async def session():
        async with editor_of(write_house(tmp_path)) as editor:
            for file, text in FILES.items():
                editor.open(file, text)
            for file, old, new, words in MISTAKES.values():
                text, line, column = marked(file, old, new)
                editor.type(file, text)
                assert types.Position(line, column) in [each.range.start for each in await editor.shows(file, words)]
                editor.type(file, FILES[file])
                await editor.shows(file, None)

    asyncio.run(session())


@pytest.mark.slowest
def test_a_failing_example_shows_on_saving_and_a_closed_file_counts_as_saved(tmp_path):
    async def session():
        async with editor_of(write_house(tmp_path)) as editor:
            editor.open("memory.yaml", FILES["memory.yaml"])
            text, line, _ = marked("memory.yaml", "has 9Gi", "has §10Gi")
            editor.type("memory.yaml", text)
            editor.client.text_document_did_save(types.DidSaveTextDocumentParams(editor.document("memory.yaml")))
            assert [each.range.start.line for each in await editor.shows("memory.yaml", "10Gi")] == [line]

            editor.open("sizes.yaml", FILES["sizes.yaml"].replace("isLarge", "isHuge"))
            await editor.shows("memory.yaml", "no field `isLarge`")
            editor.type("memory.yaml", FILES["memory.yaml"])
            editor.client.text_document_did_close(types.DidCloseTextDocumentParams(editor.document("sizes.yaml")))
            await editor.shows("memory.yaml", None)

    asyncio.run(session())


@pytest.mark.slowest
def test_an_example_that_only_a_new_version_fails_is_a_warning(tmp_path):
    async def session():
        async with editor_of(outdated_folder.write(tmp_path / "house")) as editor:
            editor.open("own.yaml", outdated_folder.RULE_SET)
            editor.client.text_document_did_save(types.DidSaveTextDocumentParams(editor.document("own.yaml")))
            (shown,) = await editor.shows("own.yaml", 'write `until: "1.38"`')
            assert shown.severity == types.DiagnosticSeverity.Warning

    asyncio.run(session())


@pytest.mark.slowest
def test_completion_hover_and_definition_count_columns_in_utf16(tmp_path):
    async def session():
        async with editor_of(write_house(tmp_path)) as editor:
            text, line, column = marked(
                "memory.yaml", "container {container.name} has no", "𝄞𝄞 {container.§name} has no"
            )
            editor.open("memory.yaml", text.replace("\n", "\r\n"))
            at, client = (editor.document("memory.yaml"), types.Position(line, column + 2)), editor.client
            word = types.Range(at[1], types.Position(line, column + 6))
            items = await client.text_document_completion_async(types.CompletionParams(*at))
            assert next(item for item in items if item.label == "image").text_edit == types.TextEdit(word, "image")
            hover = await client.text_document_hover_async(types.HoverParams(*at))
            assert hover.range == word
            assert "name: text" in hover.contents.value
            place = await client.text_document_definition_async(types.DefinitionParams(*at))
            assert place.uri == (RULES / "facts.yaml").as_uri()
            assert (RULES / "facts.yaml").read_text().split("\n")[place.range.start.line].strip().startswith("name:")

            beyond = types.CompletionParams(at[0], types.Position(999, 999))
            assert not await client.text_document_completion_async(beyond)

    asyncio.run(session())


def test_a_rule_file_outside_of_a_rules_folder_says_so(tmp_path):
    async def session():
        async with editor_of(tmp_path) as editor:
            editor.open("pod.yaml", "apiVersion: v1\nkind: Pod\n")
            editor.open("sizes.yaml", FILES["sizes.yaml"])
            await editor.shows("sizes.yaml", "podlaw rules init")
            assert not editor.client.diagnostics[editor.uri("pod.yaml")]

    asyncio.run(session())

import pytest

from podlaw.authoring.editing.open_folder import OpenFolder
from tests.editor.house import write_house


@pytest.fixture(scope="package")
def house(tmp_path_factory):
    """The folder of ``house.py``, open in an editor; tests change only its unsaved text."""
    folder = OpenFolder(write_house(tmp_path_factory.mktemp("editor")))
    assert folder.update({}) == folder.unused() == []
    return folder

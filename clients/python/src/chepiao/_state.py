"""A terminal's state folder: its credentials and its unsent report."""

import json
import os
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from ._connection import encode
from .errors import SetupError

if sys.platform == "win32":
    import msvcrt

    def _lock(descriptor: int) -> None:
        msvcrt.locking(descriptor, msvcrt.LK_NBLCK, 1)

    def _flush_folder(_folder: Path) -> None:
        """Windows cannot open a folder. A power cut may bring back the previous report, which is safe to send."""

else:
    import fcntl

    def _lock(descriptor: int) -> None:
        fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)

    def _flush_folder(folder: Path) -> None:
        descriptor = os.open(folder, os.O_RDONLY)
        try:
            os.fsync(descriptor)
        finally:
            os.close(descriptor)


class StateFile:
    """A JSON object in a file that only its owner can read. A crash leaves the old content or the new."""

    def __init__(self, path: Path) -> None:
        self.path = path

    def load(self, *required: str) -> dict[str, Any] | None:
        try:
            content = json.loads(self.path.read_bytes())
        except FileNotFoundError:
            return None
        except ValueError:
            content = None
        if not isinstance(content, dict) or not all(name in content for name in required):
            raise SetupError(f"{self.path} is damaged: move it away and start again")
        return content

    def save(self, content: dict[str, Any]) -> None:
        partial = self.path.with_suffix(".partial")
        with open(partial, "wb", opener=lambda path, flags: os.open(path, flags, 0o600)) as file:
            file.write(encode(content))
            file.flush()
            os.fsync(file.fileno())
        partial.replace(self.path)
        _flush_folder(self.path.parent)

    def remove(self) -> None:
        self.path.unlink(missing_ok=True)


@contextmanager
def locked_folder(folder: Path) -> Iterator[None]:
    """Creates the folder and keeps other processes out, which would report this one's task as interrupted."""
    try:
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        file = (folder / "lock").open("ab")
    except OSError as error:
        raise SetupError(f"cannot write to the folder {folder}: {error.strerror}") from error
    with file:
        try:
            _lock(file.fileno())
        except OSError as error:
            raise SetupError(f"another terminal is running in the folder {folder}") from error
        yield

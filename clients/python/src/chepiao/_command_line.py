"""The standard command line of a terminal program."""

import argparse
import logging
import os
import sys
from collections.abc import Sequence
from typing import Any

DEFAULT_FOLDER = "terminal-state"


def terminal_arguments(argv: Sequence[str] | None) -> dict[str, Any]:
    """Parses the command line into arguments for Terminal, and sends the log to standard error."""
    parser = argparse.ArgumentParser(description="Carries out the tasks of a chepiao server.")
    parser.add_argument("--server", metavar="URL", help="the server's address; saved at enrolment")
    identity = parser.add_mutually_exclusive_group()
    identity.add_argument("--code", help="the one-time code from the terminal's page")
    identity.add_argument("--terminal", metavar="ID", help="the terminal's id; put its secret in CHEPIAO_SECRET")
    parser.add_argument("--folder", default=DEFAULT_FOLDER, help="for credentials and unsent reports (%(default)s)")
    parser.add_argument("--wait", type=int, default=25, metavar="SECONDS", help="length of a poll, 0 to 25")
    parser.add_argument("--plain", action="store_true", help="allow http:// to another machine")
    parser.add_argument("--trusted-certificates", metavar="FILE", help="trust a private certificate")
    parser.add_argument("--verbose", action="store_true", help="log the text of exceptions, which may name passengers")
    words = list(sys.argv[1:] if argv is None else argv)
    # One code in 64 begins with "-", which argparse would take for a flag.
    if "--code" in words[:-1]:
        at = words.index("--code")
        words[at : at + 2] = [f"--code={words[at + 1]}"]
    given = vars(parser.parse_args(words))
    logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s %(message)s")
    if given.pop("verbose"):
        logging.getLogger("chepiao").setLevel(logging.DEBUG)
    given["terminal_id"] = given.pop("terminal")
    # Other users of the machine can read a command line.
    given["secret"] = os.environ.get("CHEPIAO_SECRET") if given["terminal_id"] else None
    return given

import re
import unittest
from pathlib import Path

PACKAGE = Path(__file__).resolve().parents[1]
MANUAL = PACKAGE.parents[1] / "docs" / "agencies" / "python.md"


class Examples(unittest.TestCase):
    def test_the_manual_shows_each_example_as_it_is(self):
        blocks = re.findall(r"```python\n(.*?)```", MANUAL.read_text("utf-8"), re.DOTALL)
        for name in ("terminal", "client"):
            self.assertIn((PACKAGE / "examples" / f"{name}.py").read_text("utf-8"), blocks, name)

    def test_the_terminal_has_at_most_30_lines(self):
        self.assertLessEqual(len((PACKAGE / "examples" / "terminal.py").read_text("utf-8").splitlines()), 30)

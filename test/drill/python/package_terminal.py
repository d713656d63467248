"""A terminal on the package's loop. It can verify every write but authorize_pnr."""

import reservations

from chepiao import NothingChanged, Terminal
from chepiao.task import READS, WRITES


def perform(task):
    try:
        result = reservations.perform(task.id, task.type, task.params)
    except reservations.Rejected as error:
        raise NothingChanged(str(error), code="no_pnr") from error
    task.log(task.type.upper(), "OK")
    if "padding" in task.params.get("extra", {}):
        result["padding"] = "票" * task.params["extra"]["padding"]
    return result


def find(task):
    if result := reservations.find(task.id):
        return result
    raise NothingChanged


Terminal.from_command_line().run(
    **dict.fromkeys(READS + WRITES, perform),
    verify={name: find for name in WRITES if name != "authorize_pnr"},
    screenshot=lambda: ">RT H00001",
)

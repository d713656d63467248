import random

from chepiao import NothingChanged, Task, Terminal

bookings: dict[str, dict] = {}  # Stands in for your reservation system.


def book(task: Task) -> dict:
    pnr = "K" + "".join(random.choices("23456789", k=5))
    bookings[pnr] = {"pnr": pnr, "fare": "1280.00", "passengers": task.params["passengers"]}
    return bookings[pnr]


def booking(task: Task, **changes: object) -> dict:
    if task.pnr not in bookings:
        raise NothingChanged("No such PNR", code="no_pnr")
    bookings[task.pnr].update(changes)
    return bookings[task.pnr]


Terminal.from_command_line().run(
    query_av=lambda task: {"flights": [{"flight": "CA1501", "cabin": "Y", "seats": 9, "fare": "1280.00"}]},
    book_pnr=book,
    extract_pnr=booking,
    cancel_passenger=lambda task: booking(task, removed=task.params["passengers"]),
    cancel_pnr=lambda task: booking(task, cancelled=True),
    issue_ticket=lambda task: booking(task, tickets=["999-1234567890"]),
    extract_ticket_no=lambda task: {"tickets": booking(task).get("tickets", [])},
    authorize_pnr=lambda task: booking(task, authorized=task.params["office"]),
)

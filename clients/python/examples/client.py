import os
from datetime import date, timedelta

from chepiao import Client, TaskFailed, TaskInReview

client = Client(os.environ["CHEPIAO_SERVER"], os.environ["CHEPIAO_KEY"], os.environ["CHEPIAO_SECRET"])
day = date.today() + timedelta(days=14)
trip = {
    "segments": [
        {"from": "PEK", "to": "SHA", "date": day, "flight": "CA1501", "cabin": "Y"},
        {"from": "SHA", "to": "PEK", "date": day + timedelta(days=3), "flight": "CA1502", "cabin": "Y"},
    ],
    "passengers": [{"name": "ZHANG/SAN", "idType": "PP", "idNo": "E12345678", "type": "ADT"}],
}
try:
    # With request ids from your own order number, running this again books nothing twice.
    booking = client.wait(client.book_pnr(trip, request_id="order-1001-book"))
    tickets = client.wait(client.issue_ticket(booking.result["pnr"], request_id="order-1001-issue"))
    print(booking.pnr, tickets.result["tickets"])
except TaskFailed as error:
    print("Failed:", error.status.code, error.status.message)
except TaskInReview as error:
    print("Staff are checking", error.status.task_id, "- do not submit it again")

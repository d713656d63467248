"""All eight operations for a return flight, on each terminal given. Prints what came back as JSON."""

import json
import os
import sys
from concurrent.futures import ThreadPoolExecutor

from chepiao import Client, TaskFailed

trip = json.loads(os.environ["TRIP"])
client = Client(
    *(os.environ[f"CHEPIAO_{name}"] for name in ("SERVER", "KEY", "SECRET")), callback_url=os.environ["CALLBACK_URL"]
)


def journey(terminal):
    results = {}

    def do(operation, *arguments):
        status = client.wait(operation(*arguments, terminals=[terminal]), timeout=30)
        results[operation.__name__] = {"terminal": status.terminal_id, **status.result}
        return status

    do(client.query_av, {"segments": trip["segments"]})
    pnr = do(client.book_pnr, trip).pnr
    do(client.authorize_pnr, pnr, "SHA002")
    do(client.cancel_passenger, pnr, trip["passengers"][-1:])
    do(client.issue_ticket, pnr)
    do(client.extract_ticket_no, pnr)
    do(client.cancel_pnr, pnr)
    do(client.extract_pnr, pnr)
    try:
        do(client.cancel_pnr, "ZZZZZZ")
    except TaskFailed as error:
        results["failure"] = error.status.message
    return results


with ThreadPoolExecutor() as pool:
    print(json.dumps(list(pool.map(journey, sys.argv[1:]))))
    long = client.query_av({"segments": trip["segments"]}, terminals=sys.argv[-2:], extra={"padding": 100_000})
    print(client.wait(long, timeout=30).result["padding"].count("票"))

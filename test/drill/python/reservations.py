"""An agency's own module, which talks to the drill's reservation system."""

import json
import os
import urllib.request


class Rejected(Exception):
    pass


def _call(path, **fields):
    with urllib.request.urlopen(os.environ["RESERVATIONS"] + path, json.dumps(fields).encode()) as response:
        return json.load(response)


def perform(task_id, kind, params):
    result = _call("/perform", task=task_id, type=kind, params=params)
    if "rejected" in result:
        raise Rejected(result["rejected"])
    return result


def find(task_id):
    return _call("/find", task=task_id)

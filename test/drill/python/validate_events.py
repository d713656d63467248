"""Checks events, one a line on standard input, against openapi/events.schema.json. Prints what is wrong."""

import json
import sys
from pathlib import Path

from jsonschema import Draft202012Validator


def closed(schema):
    """The schema allows fields of later releases. This release must send none that it does not describe."""
    if isinstance(schema, list):
        return [closed(each) for each in schema]
    if not isinstance(schema, dict):
        return schema
    out = {name: closed(value) for name, value in schema.items()}
    return {**out, "additionalProperties": False} if "required" in out else out


def main():
    schema = json.loads((Path(__file__).resolve().parents[3] / "openapi/events.schema.json").read_bytes())
    Draft202012Validator.check_schema(schema)
    described = {each["if"]["properties"]["type"]["const"] for each in schema["allOf"]}
    validator = Draft202012Validator(closed(schema))
    seen = set()
    for line in sys.stdin.buffer:
        event = json.loads(line)
        seen.add(event["type"])
        for error in validator.iter_errors(event):
            print(event["id"], event["type"], error.message)
    for name in sorted(seen ^ described):
        print(name, "is not in the schema" if name in seen else "has no example")


if __name__ == "__main__":
    main()

"""Prints the fields of a CSV file: columns end with U+001F, rows with U+001E."""
import csv
import sys

with open(sys.argv[1], encoding="utf-8-sig", newline="") as file:
    for row in csv.reader(file, strict=True):
        sys.stdout.write("".join(field + "\x1f" for field in row) + "\x1e")

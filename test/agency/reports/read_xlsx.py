"""Prints the cells of a spreadsheet as a person sees them: columns end with U+001F, rows with U+001E."""
import datetime
import decimal
import sys

import openpyxl


def shown(cell):
    value = cell.value
    if value is None:
        return ""
    if isinstance(value, datetime.datetime):
        return value.strftime("%Y-%m-%d %H:%M:%S")
    if isinstance(value, str):
        return value
    shape = cell.number_format
    number = decimal.Decimal("%.15G" % value)  # spreadsheets show no more digits
    if shape.endswith("%"):
        number *= 100
    places = len(shape.rstrip("%").partition(".")[2])
    return f"{number:.{places}f}" + ("%" if shape.endswith("%") else "")


with open(sys.argv[1], "rb") as file:
    book = openpyxl.load_workbook(file)
assert all(cell.data_type != "f" for row in book.active for cell in row), "a formula"
for row in book.active.iter_rows():
    sys.stdout.write("".join(shown(cell) + "\x1f" for cell in row) + "\x1e")

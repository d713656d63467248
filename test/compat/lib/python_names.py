"""Prints the public names of the Python client in this checkout, one a line."""

import dataclasses
import importlib
import inspect
import pkgutil
import sys
from pathlib import Path

PACKAGE = "chepiao"
SPECIAL_METHODS = ("__init__", "__call__", "__enter__", "__exit__")


def is_ours(value):
    return getattr(value, "__module__", "").split(".")[0] == PACKAGE


def function_names(name, function):
    yield name
    parameters = [each for each in inspect.signature(function).parameters.values() if each.name not in ("self", "cls")]
    for position, parameter in enumerate(parameters, 1):
        stars = {parameter.VAR_POSITIONAL: "*", parameter.VAR_KEYWORD: "**"}.get(parameter.kind, "")
        line = f"{name}({stars}{parameter.name})"
        yield line
        if parameter.kind in (parameter.POSITIONAL_ONLY, parameter.POSITIONAL_OR_KEYWORD):
            yield f"{line} at {position}"
        if parameter.default is not parameter.empty:
            yield f"{line} optional"


def class_names(name, cls):
    yield name
    own_classes = [each for each in cls.__mro__ if is_ours(each)]
    yield from (f"{name} extends {each.__name__}" for each in own_classes[1:] if not each.__name__.startswith("_"))
    if dataclasses.is_dataclass(cls):
        yield from (f"{name}.{field.name}" for field in dataclasses.fields(cls) if not field.name.startswith("_"))
    declared = {member for each in own_classes for member in (*vars(each), *inspect.get_annotations(each))}
    for member in declared:
        if not member.startswith("_") or member in SPECIAL_METHODS:
            yield from value_names(f"{name}.{member}", getattr(cls, member, None))


def value_names(name, value):
    if inspect.isclass(value) and is_ours(value):
        return class_names(name, value)
    if inspect.isroutine(value) and is_ours(value):
        return function_names(name, value)
    return [name]


def public_names():
    package = importlib.import_module(PACKAGE)
    yield PACKAGE
    for member in package.__all__:
        yield from value_names(f"{PACKAGE}.{member}", getattr(package, member))
    # What the package exports may also be imported from the public module that defines it.
    for info in pkgutil.iter_modules(package.__path__):
        if not info.name.startswith("_"):
            module = importlib.import_module(f"{PACKAGE}.{info.name}")
            yield module.__name__
            for member in package.__all__:
                if getattr(getattr(module, member, None), "__module__", None) == module.__name__:
                    yield f"{module.__name__}.{member}"


if __name__ == "__main__":
    sys.path.insert(0, str(Path(__file__).resolve().parents[3] / "clients/python/src"))
    print("\n".join(public_names()))

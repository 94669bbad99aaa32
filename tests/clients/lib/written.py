"""Calls of functions as queries/calls.txt has them written down."""
import functools
import pathlib
import re

FILE = pathlib.Path(__file__).resolve().parent.parent / "queries" / "calls.txt"


@functools.cache
def forms():
    """A function's name, `@piece` or `setting` -> its text."""
    text = re.sub(r"\n +", " ", FILE.read_text(encoding="utf-8"))
    lines = [line.split(": ", 1) for line in text.splitlines() if line and not line.startswith("#")]
    return {name: form for names, form in lines for name in names.split()}


def call(function, rng, value):
    """The text of a random call. `value` gives an expression of a kind."""
    text = forms()[function].replace("$", function)
    while found := re.search(r"@[a-z]+", text):
        text = text[:found.start()] + forms()[found[0]] + text[found.end():]
    # Innermost first.
    while found := re.search(r"\{([^{}]*)\}", text):
        text = text[:found.start()] + rng.choice(found[1].split("|")) + text[found.end():]
    return re.sub(r"<([a-z]+)>", lambda kind: value(kind[1]), text)

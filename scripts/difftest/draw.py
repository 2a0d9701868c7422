"""Random values for cases, from tables of fields.

In a table, a dict is an object of which some fields are drawn, `Field` is a choice of values, and
`Items` is a list. Anything else is itself.
"""
import random


class Field:
    """One of the valid values or, rarely, one of the slightly wrong ones. Each may be a table."""

    def __init__(self, *valid, wrong=(), chance=None):
        self.valid, self.wrong, self.chance = valid, wrong, chance


class Items:
    """A list of up to `most` values."""

    def __init__(self, item, most=2):
        self.item, self.most = item, most


def always(*valid, wrong=()):
    """Returns a field that its object never leaves out."""
    return Field(*valid, wrong=wrong, chance=1)


class Exactly:
    """A value that is not a table, although it is a dict."""

    def __init__(self, value):
        self.value = value


class Draw(random.Random):
    """The random stream of one case. Half of all cases have no wrong value, so that they get far."""

    def __init__(self, seed):
        super().__init__(seed)
        self.wrong_chance = self.choice([0, 0, 0.1, 0.25])
        self.wrong_at = None

    def chance(self, probability):
        return self.random() < probability

    def goes_wrong(self, field):
        if self.wrong_at is None:
            return self.chance(self.wrong_chance)
        self.wrong_at -= len(field.wrong)
        return -len(field.wrong) <= self.wrong_at < 0

    def with_one_wrong(self, table, probability):
        """Draws a value with at most one wrong part. Each wrong value of its fields is equally likely."""
        where, wrong = self.random(), self.chance(probability)
        start, self.wrong_at = self.getstate(), -1
        value = self.value(table)
        if wrong:
            self.wrong_at = int(where * (-1 - self.wrong_at))
            self.setstate(start)
            value = self.value(table)
        self.wrong_at = None
        return value

    def value(self, table):
        if isinstance(table, Field):
            wrong = table.wrong and (not table.valid or self.goes_wrong(table))
            return self.value(self.choice(table.wrong if wrong else table.valid))
        if isinstance(table, Items):
            return [self.value(table.item) for _ in range(self.randint(1, table.most))]
        if isinstance(table, Exactly):
            return table.value
        if isinstance(table, dict):
            # A large object gets about five fields; a small one half of its own.
            usual = min(0.5, 5 / max(len(table), 1))
            return {key: self.value(field) for key, field in table.items()
                    if self.chance(getattr(field, "chance", None) or usual)}
        return table

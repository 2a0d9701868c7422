"""The kinds of work. The parent package says what each module has."""

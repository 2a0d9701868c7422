"""Makes a case as small as possible while it still shows its difference."""


def shrink(case, still_differs, max_runs):
    """Removes halves, quarters and so on of each object and list, from the outside in."""
    runs = 0

    def reduce(node, rebuild):
        nonlocal runs
        if not isinstance(node, (dict, list)):
            return node
        entries = list(node.items() if isinstance(node, dict) else enumerate(node))

        def built(kept):
            return dict(kept) if isinstance(node, dict) else [value for _, value in kept]

        size = len(entries)
        while size > 0:
            size, start = size // 2, 0
            while start < len(entries) and runs < max_runs:
                fewer = entries[:start] + entries[start + max(size, 1):]
                runs += 1
                if still_differs(rebuild(built(fewer))):
                    entries = fewer
                else:
                    start += max(size, 1)
            size = size if size > 1 else 0
        for at, (key, value) in enumerate(entries):
            entries[at] = key, reduce(value, lambda inner: rebuild(built(entries[:at] + [(key, inner)] + entries[at + 1:])))
        return built(entries)

    return reduce(case, lambda whole: whole)

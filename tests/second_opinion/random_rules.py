"""Generates rules and requests that combine what the shipped rules do not.

The compiler shares loops, columns and values between rules. So the rules of one policy often repeat each other's parts.
"""

import re

FACTS = """
inputs:
  box: {type: Box, about: A box.}
  extra: {type: optional Item, about: One more item.}
  lid: {type: Item, about: Rules that read it do not apply without it.}
  spares: {type: list of Item, about: More items.}
notes:
  marks: {type: list of Mark, about: What earlier rules left.}
conclusions:
  motto: {type: text, about: A text.}
  totals: {type: quantities, about: Some amounts.}
kinds:
  Box: {about: A box., fields: {items: {type: list of Item, path: items, about: Its items.}}}
  Item:
    about: An item.
    fields:
      name: {type: text, path: name, about: Its name.}
      nick: {type: optional text, path: nick, about: Another name.}
      open: {type: optional boolean, path: open, about: Whether it is open.}
      tags: {type: list of text, path: tags, about: Its tags.}
      sizes: {type: quantities, path: sizes, about: Its sizes.}
  Mark:
    about: A marked item.
    fields:
      target: {type: Item, about: The item.}
      label: {type: text, about: The mark.}
"""
DEFINITIONS = {
    "letters": {"is": 'split("x,y", ",")'},
    "pair": {"is": '["x", "z"]'},
    "hasExtra": {"is": 'extra is present and extra.name != "y"'},
    "isLetter": {"given": {"word": "text"}, "is": "any letter in letters where letter = word"},
    "isLarge": {"given": {"it": "optional quantity"}, "is": "it is present and it > 1"},
    "isNamed": {"given": {"it": "Item"}, "is": 'it.name != "x"'},
    "isMarked": {"given": {"it": "Item"}, "is": "any mark in marks where mark.target = it"},
    "sizeOf": {"given": {"it": "Item", "key": "text"}, "is": "it.sizes[key]"},
    "scaled": {
        "given": {"it": "optional quantity", "fine": "boolean"},
        "is": "if fine then milliValue(it) else value(it)",
    },
    "total": {"given": {"it": "Box"}, "is": "(sum of part.sizes for part in it.items)"},
    "named": {"given": {"it": "Box"}, "is": "(list of part for part in it.items where part.isNamed)"},
    "labels": {"given": {"it": "Box"}, "is": "(list of Mark(target: part, label: part.name) for part in it.items)"},
}
# Each capital letter is a type, whose first form ends the recursion. I is an item, and P the item of a new loop.
# A lower-case letter after `?` is that type, but may be absent. In `?q => B`, B can use the value, as it is present.
GRAMMAR = {
    "T": [
        *(
            "I.name",
            '"x"',
            '"y"',
            "(T + T)",
            "text(Q)",
            "text(M)",
            "text(N)",
            "after(T, T)",
            "upTo(T, T)",
            "(if B then T else T)",
            'join(W, "")',
        ),
        *("(?t otherwise T)", '(if ?t => then T else "")', '(T + "\'{k0} é" + T + T)', "(motto otherwise T)"),
    ],
    "Q": ['(I.sizes["x"] otherwise 1)', "(?q otherwise Q)", "(Q + Q)", "stored(Q)", "larger(Q, Q)"],
    "N": [
        "size(I.tags)",
        "size(L)",
        "size(W)",
        "I.position",
        "(N + N)",
        "(N * 2)",
        "(?n otherwise N)",
        "plain(value(Q))",
    ],
    "M": [
        *("I.sizes", "box.total", "(M + M)", "larger(M, M)", "(sum of P.sizes for P in L where B)", "only(M, W)"),
        *("(map of key: Q for key in W)", "(max of M for P in L)", "totals"),
        "(max of soFar for P in L with soFar as running sum of P.sizes)",
    ],
    "W": [
        *("I.tags", "letters", "pair", "(keys of M)", "(keys of M, M)", "(list of T for P in L where B)"),
        *(
            'split(T, "y")',
            "split(T, T)",
            "[T, T]",
            "sorted(W)",
            "(list of tag for P in L for tag in P.tags where tag != T)",
        ),
        "(list of mark.label for mark in K where mark.target = I)",
    ],
    "L": ["box.items", "box.named", "spares", "before(box.items, I)", "(L + [I])", "(list of m.target for m in K)"],
    "K": ["marks", "box.labels"],
    "B": [
        *("I.isNamed", "I.isMarked", "I.name = T", "Q > Q", "Q = Q", "Q > 0", "N <= N", "T in W", "isLetter(T)"),
        *("isLarge(?q)", "?q is present", "?t is absent", "W is empty", "hasExtra", "lid.name = T", "I != I"),
        *("B and B", "B and B", "B or B", "not B", "?q => and B", "?t => and B", "?i => and B", "?n => and N > N"),
        *("?q => and Q >= Q", "not (?q =>) or B", "any P in L where P.name = T and B", "every P in L where B"),
        *("any P in L where ?t => and P.name = T", "?b otherwise B", "?b => and not B", "float64(N) > float64(N)"),
    ],
    "?q": ['I.sizes["y"]', "M[T]", "sizeOf(I, T)", "(?q + Q)", "stored(?q)", "(max of Q for P in L)", '?i.sizes["x"]'],
    "?t": ["I.nick", "?i.name", "?i.nick", "(?t + T)", "item(W, N)", "(if B then ?t else T)"],
    "?n": ['plain(value(I.sizes["z"]))', "plain(scaled(?q, B))", "(N div N)", "(?n + ?n)"],
    "?b": ["I.open", "?i.open", "isWhole(?q)", 'startsWith(?t, "x")'],
    "?i": ["extra", "(last P in L where B)", "(first P in L where P.name = T)"],
}
PART = re.compile(r"(\?[a-z]|\b[A-Z]\b)( =>)?")


def knowing(scope, type_, text):
    """Return a scope with one more value; a scope lists expressions by type, and says how often to reuse one."""
    return {**scope, type_: [*scope.get(type_, ()), text]}


def expression(dice, type_, scope, depth=2):
    if type_ in scope and (type_ == "I" or dice.random() < scope["reuse"]):
        return dice.choice(scope[type_])
    form, new = dice.choice(GRAMMAR[type_]) if depth > 0 else GRAMMAR[type_][0], f"inner{dice.randrange(10**4)}"
    inner = knowing(scope, "I", new) if re.search(r"\bP\b", form) else scope

    def part(match):
        nonlocal inner
        if match[1] == "P":
            return new
        text = expression(dice, match[1], scope if match[1] == "L" else inner, depth - 1)
        if match[2]:
            inner = knowing(inner, match[1][1].upper(), text)
        return f"{text} is present" if match[2] else text

    text = PART.sub(part, form)
    return f"({text})" if type_ == "B" else text


def condition(dice, scope):
    """Return a condition, and the scope in which it holds."""
    if dice.random() < 0.4:
        return expression(dice, "B", scope, dice.randint(0, 3)), scope
    type_ = dice.choice("QQQQTTNIB")
    value = expression(dice, f"?{type_.lower()}", scope, 1)
    if dice.random() < 0.15:
        return f"{value} is absent", scope
    scope = knowing(scope, type_, value)
    if dice.random() < 0.3:
        return f"{value} is present", scope
    more, scope = condition(dice, scope)
    return f"{value} is present and {more}", scope


def with_loop(dice, loops, scope):
    """Return the loops with one more, and their scope, with expressions that several rules will use."""
    name, type_ = f"level{len(loops)}", dice.choice("LLW")
    source = expression(dice, type_, scope, 1) if loops else dice.choice(GRAMMAR["L"][:3])
    if type_ == "W" and loops:
        scope, usual = knowing(scope, "T", name), f"not {name} in pair"
    else:
        key = expression(dice, "T", scope, 1) if loops else '"x"'
        scope, usual = knowing(scope, "I", name), f"{name}.name = {key}"
    if dice.random() < 0.3:
        where, scope = condition(dice, scope)
        source += f" where {where}"
    elif dice.random() < 0.3:
        source += f" where {usual}"
    for shared in ("?q", "?t", "B", "Q"):
        scope = knowing(scope, shared, expression(dice, shared, scope, 1))
    return {**loops, name: source + (", last first" if dice.random() < 0.15 else "")}, scope


def effect(dice, scope):
    text, amount = expression(dice, "T", scope), expression(dice, "Q", scope, 1)
    explain = {"observed": text, "bound": expression(dice, dice.choice(["?q", "?t", "N", "Q"]), scope, 1)}
    subject = scope["I"][0]
    conclusion = dice.choice([{"motto": text}, {f"totals[{subject}.name]": amount}])
    settings = [
        {"fill": f'{subject}.sizes["y"]', "with": amount},
        *({"overwrite": f'{subject}.sizes["y"]', "with": f"({amount}) {share}"} for share in ("* 0.9", "/ 7")),
        *({"remove": f'{subject}.sizes["{key}"]'} for key in "xy"),
    ]
    changes = [
        settings[len(amount + text) % len(settings)],
        {"note": {"marks": {"target": subject, "label": text}}},
        {"conclude": conclusion, "keep": dice.choice(["first", "last"])},
    ]
    finding = {dice.choice(["warn", "deny"]): f"it's {{{subject}.name}}", "explain": explain}
    if dice.random() < 0.2:
        finding = {"deny": f"{{{subject}.name}} {{word}}", "each": {"word": expression(dice, "W", scope)}}
    return dice.choice(changes) if dice.random() < 0.25 else finding


def rule(dice, loops, scope):
    lets = {}
    for type_ in ("?q", "?t", "B"):
        if type_ in scope and dice.random() < 0.6:  # a second spelling of a value that other rules use
            lets[name := f"alias{len(lets)}"] = scope[type_][-1]
            scope = {**scope, type_: [lets[name], name]}
    for number in range(dice.choice([0, 0, 1, 2, 4])):
        type_ = dice.choice(["B", "B", "?q", "?q", "?t", "?n", "?i", "?b", *"TQNMWL"])
        lets[f"named{number}"] = expression(dice, type_, scope)
        scope = knowing(scope, type_, f"named{number}")
    body = {key: value for key, value in (("for each", loops), ("let", lets)) if value}
    body["when"], scope = condition(dice, scope)
    if dice.random() < 0.7:
        return body | effect(dice, scope)
    cases = [condition(dice, scope) for _ in range(2)]
    if dice.random() < 0.5:  # later cases may rely on an earlier one
        value = expression(dice, "?q", scope, 1)
        cases = [(f"{value} is absent", scope), condition(dice, knowing(scope, "Q", value))]
    return body | {"first": [{"when": when, **effect(dice, inner)} for when, inner in cases]}


def definition(dice, type_):
    """Return a definition about an item, whose named values use each other, and are used in branches and loops."""
    scope = {"reuse": 0.7, "I": ["it"]}
    lets = {}
    for number in range(dice.randint(1, 4)):
        let_type = dice.choice([type_, "B", "?q", "?t", "?i", *"TQNMWL"])
        lets[f"step{number}"] = expression(dice, let_type, scope, dice.randint(1, 2))
        scope = knowing(scope, let_type, f"step{number}")

    scope["reuse"] = 0.5
    when, scope_if_true = condition(dice, scope)
    body = f"if {when} then {expression(dice, type_, scope_if_true)} else {expression(dice, type_, scope)}"
    return {"given": {"it": "Item"}, "let": lets, "is": body}


def rules(dice, count):
    empty = {}, {"reuse": dice.choice([0.4, 0.7, 0.95])}
    no_loops = {}, knowing(empty[1], "I", "lid")
    shapes = [no_loops if dice.random() < 0.1 else with_loop(dice, *empty)]
    for _ in range(dice.randrange(3)):
        shapes.append(with_loop(dice, *dice.choice([*shapes, *shapes, empty])))
    return [{"name": f"rule {number}", **rule(dice, *dice.choice(shapes))} for number in range(count)]


def item(dice):
    amounts = ["1", "1000m", "2", "0", "1Ki", "1500m"]
    sizes = {name: dice.choice(amounts) for name in dice.sample("xyz", dice.randrange(4))}
    tags = dice.sample("xyz", dice.randrange(3))
    optional = {"nick": dice.choice([None, "x", ""]), "open": dice.choice([None, True, False])}
    return {"name": dice.choice("xyz"), "tags": tags, "sizes": sizes, **optional}


def inputs(dice, size):
    """Return the inputs of a request; each may be absent."""
    box, spares = {"items": [item(dice) for _ in range(size)]}, [item(dice) for _ in range(dice.randrange(3))]
    given = {"box": box, "extra": item(dice), "lid": item(dice), "spares": spares}
    return {name: value for name, value in given.items() if dice.random() < (0.9 if name == "box" else 0.65)}

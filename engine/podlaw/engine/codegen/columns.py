"""Generates the innermost statements of a loop, which make the rules' tests and look up which cases apply.

    when: container.name = "app" and container.image = "web"

Each test is a *column*, and the results for one container are a *row*. The image matters only if the name is "app", so
its column is computed in a *branch*. With the container in ``t1``, the statements are roughly:

    t2 = t1.f_name == "app"
    if t2:
        c0_0 = t1.f_image == "web"                # branch 0, column 0
    else: c0_0 = None
    rows += 1
    if steps := steps_of[0, t2, c0_0]:            # the number of the shape, and the row
        for step in steps: agenda.append(step + ((t1,),))

``steps_of`` gives a *step* for each case that applies to a row. The *agenda* collects them, each with its facts, so
that their effects can run afterwards. A *shape* is the loops of a `for each`, which several rules can share.

``body.compute(terms)`` writes an assignment such as the first line for each term, and makes later code use its
variable. Equal terms have the same ``identity()``. A ``slot`` is the unique name of a `let` or of a loop's variable.
"""

from collections import Counter
from collections.abc import Iterable

from podlaw.engine.checker.checked_rules import CheckedLet, used_lets
from podlaw.engine.checker.terms import Term
from podlaw.engine.codegen.blocks import BlockWriter
from podlaw.engine.codegen.plan import Branch, RowPlan
from podlaw.engine.codegen.writer import Writer, format_tuple


def write_row(body: BlockWriter, row_plan: RowPlan, shape_number: int, lets: list[CheckedLet]) -> None:
    """Write the innermost statements, which compute a row and put its steps on the agenda."""
    already_computed = body.code.computed.keys()
    branches = row_plan.branches(already_computed)
    variables = _name_variables(branches)
    other_columns = [column for identity, column in row_plan.columns.items() if identity not in variables]

    body.compute(let.term for let in _find_shared_lets(branches, other_columns, lets))
    body.compute(branch.test.term for branch in branches)
    lines = []
    for branch in branches:
        lines += _format_branch(body, branch, variables, lets)
    lines += _format_lookup(body, row_plan, shape_number, variables)
    body.block.add("\n".join(lines))


def _format_lookup(body: BlockWriter, row_plan: RowPlan, shape_number: int, variables: dict[str, str]) -> list[str]:
    """Return the lines that look up the steps of a row. A column that has no variable is computed in place."""
    values = [variables.get(identity) or body.format_term(column) for identity, column in row_plan.columns.items()]
    row = "".join(f"{value}, " for value in (shape_number, *values))
    loop_variables = format_tuple(body.code.variables[loop.slot] for loop in row_plan.shape.bindings)
    return [
        "rows += 1",
        f"if steps := steps_of[{row}]:",
        f"    for step in steps: agenda.append(step + ({loop_variables},))",
    ]


def _name_variables(branches: list[Branch]) -> dict[str, str]:
    """Return the variable of each column that a branch computes, by the column's identity."""
    variables = {}
    for branch_number, branch in enumerate(branches):
        for column_number, column in enumerate(branch.columns):
            variables[column.identity()] = f"c{branch_number}_{column_number}"
    return variables


def _find_shared_lets(branches: list[Branch], other_columns: list[Term], lets: list[CheckedLet]) -> list[CheckedLet]:
    """Return the named values that are needed outside the branches, or in several of them."""
    always_needed = {let.slot for let in used_lets(other_columns, lets)}
    uses = Counter[str]()
    for branch in branches:
        uses.update(let.slot for let in used_lets(branch.columns, lets))
    return [let for let in lets if let.slot in always_needed or uses[let.slot] > 1]


def _format_branch(outer: BlockWriter, branch: Branch, variables: dict[str, str], lets: list[CheckedLet]) -> list[str]:
    """Return the lines that compute the columns of a branch if its test holds, and leave them None otherwise."""
    # The `if` goes into a new, empty block, because `outer` would merge it with an equal `if` of another shape.
    statement = outer.detach()
    body = statement.open_test(branch.test)  # writes `if t2:`
    body.compute(let.term for let in used_lets(branch.columns, lets))
    body.compute(_find_shared_operands(branch.columns))
    assignments = {variables[column.identity()]: body.format_term(column) for column in branch.columns}
    body.block.values |= assignments  # writes `c0_0 = ...`

    writer = Writer()
    statement.block.write(writer, 0)
    writer.line(0, f"else: {' = '.join(assignments)} = None")
    return writer.lines


def _find_shared_operands(columns: Iterable[Term]) -> list[Term]:
    """Return the amounts that occur in several comparisons."""
    operands: list[Term] = []
    for column in columns:
        if column.operation == "order":  # a comparison of two amounts, such as `a > b`
            operands += column.parts
    uses = Counter(operand.identity() for operand in operands)
    return [operand for operand in operands if uses[operand.identity()] > 1]

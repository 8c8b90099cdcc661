"""Generates the innermost statements of a loop, which make the rules' tests and look up which cases apply.

    when: container.name = "app" and container.image = "web"

Each test is a *column*, and the results for one container are a *row*. The image matters only if the name is "app", so
its column is computed in a *branch*. With the container in ``t1``, the statements are roughly:

    t2 = t1.f_name == "app"
    if t2:
        c0_0 = t1.f_image == "web"                # branch 0, column 0
    else: c0_0 = None
    rows += 1
    if steps := steps_of[0, t2, c0_0]:            # the index of the shape, and the row
        for step in steps: agenda.append(step + ((t1,),))

``steps_of`` gives a *step* for each case that applies to a row. The *agenda* collects them, each with its facts, so
that their effects can run afterwards. A *shape* is the loops of a `for each`, which several rules can share.
"""

from collections import Counter

from podlaw.engine.checker.checked_rules import CheckedLet, used_lets
from podlaw.engine.checker.terms import Term
from podlaw.engine.codegen.blocks import BlockWriter
from podlaw.engine.codegen.plan import Branch, RowPlan
from podlaw.engine.codegen.writer import format_tuple

_LOOKUP = """\
rows += 1
if steps := steps_of[{row}]:
    for step in steps: agenda.append(step + ({facts},))"""


def write_row(body: BlockWriter, row_plan: RowPlan, shape_index: int, lets: list[CheckedLet]) -> None:
    """Write the innermost statements, which compute a row and put its steps on the agenda."""
    already_computed = body.generator.computed.keys()
    branches = row_plan.branches(already_computed)
    variables = _name_variables(branches)
    other_columns = [column for identity, column in row_plan.columns.items() if identity not in variables]

    body.assign_terms(let.term for let in _find_shared_lets(branches, other_columns, lets))
    body.assign_terms(branch.test.term for branch in branches)
    conditionals = [_format_branch(body, branch, variables, lets) for branch in branches]
    lookup = _format_lookup(body, row_plan, shape_index, variables)
    body.add_statement("\n".join([*conditionals, lookup]))


def _format_lookup(body: BlockWriter, row_plan: RowPlan, shape_index: int, variables: dict[str, str]) -> str:
    """Return the code that looks up the steps of a row. A column that has no variable is computed in place."""
    values = [variables.get(identity) or body.format_term(column) for identity, column in row_plan.columns.items()]
    row = "".join(f"{value}, " for value in (shape_index, *values))
    loop_variables = format_tuple(body.generator.variables[loop.slot] for loop in row_plan.shape.bindings)
    return _LOOKUP.format(row=row, facts=loop_variables)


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
    uses = Counter(let.slot for branch in branches for let in used_lets(branch.columns, lets))
    return [let for let in lets if let.slot in always_needed or uses[let.slot] > 1]


def _format_branch(body: BlockWriter, branch: Branch, variables: dict[str, str], lets: list[CheckedLet]) -> str:
    """Return the code that computes the columns of a branch if its test holds, and leaves them None otherwise."""
    shared_terms = [let.term for let in used_lets(branch.columns, lets)]
    values = {variables[column.identity()]: column for column in branch.columns}
    return body.format_assignments_if(branch.test, values, shared_terms)

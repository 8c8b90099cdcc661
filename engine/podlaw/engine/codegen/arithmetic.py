"""The code of the arithmetic operators, where Python's own would give another result than Kubernetes."""

from podlaw.engine.syntax.types import EXACT, FLOAT64, INT64, QUANTITIES, QUANTITY

ARITHMETIC = {
    ("+", INT64): "wrapped({0} + {1})",
    ("-", INT64): "wrapped({0} - {1})",
    ("*", INT64): "wrapped({0} * {1})",
    ("div", INT64): "divide_int64({0}, {1})",
    ("mod", INT64): "remainder_int64({0}, {1})",
    ("/", FLOAT64): "divide_float64({0}, {1})",
    ("/", EXACT): "divide_exact({0}, {1})",
    ("+", QUANTITY): "{0}.add({1})",
    ("-", QUANTITY): "{0}.subtract({1})",
    ("*", QUANTITY): "scaled({0}, {1})",
    ("/", QUANTITY): "divided({0}, {1})",
    ("+", QUANTITIES): "add_maps({0}, {1})",
}
"""The form for each operator and type of the result."""

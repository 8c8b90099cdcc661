"""What ``engine.codegen.digest`` had at commit 13b3c2b."""

NO_EFFECT = frozenset(
    ("about", "bases", "depth", "examples", "given_at", "named", "Rule.source", "shorthands", "written")
)
NO_EFFECT |= {"exceptions", "mode"}  # the cases of the rules contain them
NO_EFFECT |= {"since", "until"}

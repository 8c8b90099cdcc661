# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: quota-limits
version: 0.1.3
about: Nothing can exceed a ResourceQuota. Only the first one that would be exceeded is reported.
on: [CREATE, UPDATE, UPDATE/resize]
begin: unless something was denied
stop after: usage

# A `usage` is what the object adds to one ResourceQuota: see quota-usage.yaml.
rules:
- name: exceeded
  source: resourcequota.CheckRequest
  for each: {usage: usages}
  let:
    exceeded: list of name for name in keys of usage.added where isBeyond(usage.added[name], leftOf(usage.quota, name))
    scopes: join(usage.quota.scopes + (list of term.scope for term in usage.quota.expressions), ", ")
    quotaTitle: if scopes is empty then usage.quota.name else message "{usage.quota.name} (scope {scopes})"
    # The summary is about the first resource that is exceeded.
    key: item(exceeded, 0) otherwise ""
    needed: usage.added[key]
    hard: usage.quota.hard[key]
    left: leftOf(usage.quota, key)
    nothingLeft: if (hard otherwise 0) = 0 then "allows 0 " + key else message "has no {key} left"
  when: exceeded is not empty
  deny: >-
    exceeded quota: {usage.quota.name}, requested: {listed(usage.added, exceeded)}, used: {listed(usage.quota.used, exceeded)},
    limited: {listed(usage.quota.hard, exceeded)}
  explain:
    summary: >-
      if (left otherwise 0) <= 0 then message "ResourceQuota {quotaTitle} {nothingLeft}, and {usage.title} needs {needed otherwise 0}"
      else message "{usage.title} needs {needed otherwise 0} of {key}, but ResourceQuota {quotaTitle} has only {left otherwise 0} left"
    resource: resourceOf(key)
    observed: needed
    bound: hard
    atMost: if (left otherwise 0) > 0 then left else absent
  examples:
  - given: {container: {requests: {cpu: 2}}, quota: {hard: {requests.cpu: 4}, used: {requests.cpu: 3}}}
    denies: ["exceeded quota: compute, requested: requests.cpu=2, used: requests.cpu=3, limited: requests.cpu=4"]
  - given: {container: {requests: {cpu: 1}}, quota: {hard: {requests.cpu: 4}, used: {requests.cpu: 3}}}
    silent: true

internal: true
define:
  isBeyond:
    about: Whether an added amount is more than what is left. Adding nothing is always possible.
    given: {added: quantity, left: optional quantity}
    is: left is present and added > left and added > 0
  listed:
    about: Amounts as the messages about quotas list them.
    given: {amounts: quantities, names: list of text}
    is: 'join(list of name + "=" + text(amounts[name]) for name in names where amounts[name] is present, ",")'

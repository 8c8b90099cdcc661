# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: quota-limits
version: 0.1.2
about: Nothing can exceed a ResourceQuota. Only the first one that would be exceeded is reported.
on: [CREATE, UPDATE, UPDATE/resize]
begin: unless something was denied
stop after: usage

rules:
- name: exceeded
  source: resourcequota.CheckRequest
  for each: {usage: usages}
  let:
    exceeded: list of name for name in keys of usage.added where isBeyond(usage.added[name], leftOf(usage.quota, name))
    scopes: join(usage.quota.scopes + (list of one.scope for one in usage.quota.expressions), ", ")
    quotaTitle: if scopes is empty then usage.quota.name else message "{usage.quota.name} (scope {scopes})"
  when: exceeded is not empty
  deny: "exceeded quota: {usage.quota.name}, requested: {listed(usage.added, exceeded)}, used: {listed(usage.quota.used, exceeded)}, limited: {listed(usage.quota.hard, exceeded)}"
  explain:
    summary: >-
      if (leftOf(usage.quota, firstName(exceeded)) otherwise 0) <= 0
      then message "ResourceQuota {quotaTitle} "
      + (if (usage.quota.hard[firstName(exceeded)] otherwise 0) = 0 then "allows 0 " + firstName(exceeded) else message "has no {firstName(exceeded)} left")
      + message ", and {usage.title} needs {usage.added[firstName(exceeded)] otherwise 0}"
      else message "{usage.title} needs {usage.added[firstName(exceeded)] otherwise 0} of {firstName(exceeded)}, but ResourceQuota "
      + message "{quotaTitle} has only {leftOf(usage.quota, firstName(exceeded)) otherwise 0} left"
    resource: resourceOf(firstName(exceeded))
    observed: usage.added[firstName(exceeded)]
    bound: usage.quota.hard[firstName(exceeded)]
    atMost: if (leftOf(usage.quota, firstName(exceeded)) otherwise 0) > 0 then leftOf(usage.quota, firstName(exceeded)) else absent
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

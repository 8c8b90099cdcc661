# A missing limit of a device counts as 0. Test it with `> 0` and not with `is present`, because a container with
# `nvidia.com/gpu: 0` has no GPU either.
# To allow an amount per GPU, multiply: 8 CPUs per GPU are `gpus * 8`, and 16Gi are `plain(amount(gpus)) * 16Gi`.
ruleset: gpu-owner
version: 1.0.0
stage: houseRules
rules:
- name: project label
  when: pod.totalLimits["nvidia.com/gpu"] > 0 and pod.metadata.labels["project"] is absent
  deny: a Pod with a GPU needs the label project
  examples:
  - given: {container: {limits: {nvidia.com/gpu: 1}}}
    denies: [a Pod with a GPU needs the label project]

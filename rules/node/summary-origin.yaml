# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: summary-origin
version: 0.1.0
about: The statistics of one node say nothing about another.
rules:
- name: another node
  source: podlaw
  when: node is present and node.name is not empty and summary.nodeName is not empty and node.name != summary.nodeName
  refuse: {field: summary.node.nodeName, detail: "is {quoted(summary.nodeName)}, but the Node is {quoted(node.name)}"}
  examples:
  - question: usage
    given: {first: {}, node: {metadata: {name: a}}, measured: {nodeName: b}}
    refuses: ['summary.node.nodeName: is "b", but the Node is "a"']
  - {question: usage, given: {first: {}, node: {metadata: {name: a}}, measured: {nodeName: a}}, silent: true}
  - {question: usage, given: {first: {}, node: {}, measured: {nodeName: b}}, silent: true}
  - {question: usage, given: {first: {}, node: {metadata: {name: a}}, summary: {}}, silent: true}

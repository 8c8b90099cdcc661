examples of:
  what decided between neighbours:
  - about: usage above the request comes before priority
    question: rankingReasons
    given:
      first: {spec: {priority: 5, containers: [{name: app}]}}
      second: {spec: {containers: [{name: app, resources: {requests: {memory: 1Ki}}}]}}
      statistics: {memory: {workingSetBytes: 1}}
      secondStatistics: {memory: {workingSetBytes: 1024}}
      signal: memory.available
    concludes:
      rankingReasons: [{signal: memory.available, first: web, second: api, key: aboveRequest, firstValue: "true", secondValue: "false"}]
  - about: the priority counts before the excess
    question: rankingReasons
    given:
      first: {spec: {priority: 5}}
      second: {}
      statistics: {memory: {workingSetBytes: 9}}
      secondStatistics: {memory: {workingSetBytes: 1}}
      signal: memory.available
    concludes: {rankingReasons: [{signal: memory.available, first: api, second: web, key: priority, firstValue: "0", secondValue: "5"}]}
  - about: the larger excess
    question: rankingReasons
    given:
      first: {spec: {containers: [{name: app, resources: {requests: {ephemeral-storage: 1Ki}}}]}}
      second: {spec: {containers: [{name: app}]}}
      statistics: {containers: [{name: app, logs: {usedBytes: 2048}}]}
      secondStatistics: {containers: [{name: app, logs: {usedBytes: 1000}}]}
      signal: nodefs.available
    concludes: {rankingReasons: [{signal: nodefs.available, first: web, second: api, key: excess, firstValue: "1024", secondValue: "1000"}]}
  - about: for inodes, the request in bytes is subtracted
    question: rankingReasons
    given:
      first: {spec: {containers: [{name: app, resources: {requests: {ephemeral-storage: 1Ki}}}]}}
      second: {spec: {containers: [{name: app}]}}
      statistics: {containers: [{name: app, logs: {inodesUsed: 500}}]}
      secondStatistics: {containers: [{name: app, logs: {inodesUsed: 3}}]}
      signal: nodefs.inodesFree
    concludes: {rankingReasons: [{signal: nodefs.inodesFree, first: api, second: web, key: excess, firstValue: "3", secondValue: "-524"}]}
  - about: for processes, the criteria are priority, missing statistics, and the count
    question: rankingReasons
    given:
      first: {spec: {priority: 1}}
      second: {}
      secondStatistics: {process_stats: {process_count: 1}}
      signal: pid.available
    concludes: {rankingReasons: [{signal: pid.available, first: api, second: web, key: priority, firstValue: "0", secondValue: "1"}]}
  - about: with equal priorities, the number of processes decides
    question: rankingReasons
    given:
      first: {}
      second: {}
      statistics: {process_stats: {process_count: 1}}
      secondStatistics: {process_stats: {process_count: 2}}
      signal: pid.available
    concludes: {rankingReasons: [{signal: pid.available, first: api, second: web, key: usage, firstValue: "2", secondValue: "1"}]}
  - about: equal Pods keep their order
    question: rankingReasons
    given: {first: {}, second: {}, summary: {}, signal: pid.available}
    concludes: {rankingReasons: [{signal: pid.available, first: web, second: api, key: none, firstValue: "", secondValue: ""}]}

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: hot-key
description: >
  One key gets 90% of all requests, so its three owners are overloaded while the other nine servers are idle. The report
  shows the hot key, the CPU utilisation and the queues.
system: {name: dynamo-kv, nodes: 12}
duration: 4s
cpu: {service-time: 200us}
workload:
  name: mv-register
  clients: 400
  rate: 4000/s
  keys: {count: 2000, distribution: hotspot, hot: 1, hot-share: 90%}
  mix: {read: 95, write: 5}

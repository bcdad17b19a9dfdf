# yaml-language-server: $schema=../orrery-scenario.schema.json
name: ring-steady
description: >
  Dynamo's store on ten servers, without faults. The report shows how evenly the ring distributes keys and requests,
  how busy that keeps the servers, and what a read and a write cost.
system: {name: dynamo-kv, nodes: 10}
duration: 30s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
cpu: {service-time: 50us}
workload: {name: mv-register, rate: 400/s, keys: {count: 2000}}

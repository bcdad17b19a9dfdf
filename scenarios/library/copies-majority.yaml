# yaml-language-server: $schema=../orrery-scenario.schema.json
name: copies-majority
description: >
  A primary with replicas under all kinds of faults, including split brain. No acknowledged write is lost, because each
  is on a majority of the servers, and a primary without a majority stops.
system:
  name: primary-copy
  nodes: 3
  options: {confirm: majority, fencing: true, failover-after: 400ms..800ms, heartbeat: 50ms, client-retry: 100ms}
duration: 10s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}, loss: 0.5%, duplicate: 0.5%}
workload: {name: register, clients: 6, rate: 100/s, keys: {count: 5}}
nemesis: {profile: all, swarm: true, intensity: 60%}

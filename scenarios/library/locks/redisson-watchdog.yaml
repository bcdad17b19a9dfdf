# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: redisson-watchdog
description: >
  A long garbage collection stops a leader together with Redisson's watchdog. The key expires, a standby takes over, and
  the old leader's next write destroys the standby's updates. Fix: fencing true (RFencedLock, with a resource that
  compares tokens). There are still two leaders, but the late write is rejected.
# Redisson's defaults: lockWatchdogTimeout 30s, renewed every 10s. The holder is not interrupted when its key expires.
# Not modelled: Redis replicas and their failover, and the notification of waiting clients, which poll here. RFencedLock
# takes its tokens from Redis, but here the resource issues them.
system: {name: redlock, servers: 1, options: {ttl: 30s, renewal-interval: 10s}}
seed: 1
duration: 90s
workload: {name: leader-election, clients: 2}
faults:
  - {pause: {target: {role: holder}}, at: 25500ms, for: 40s}
expect: mutual-exclusion-at-resource

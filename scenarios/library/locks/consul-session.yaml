# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: consul-session
description: >
  A leader with a Consul session crashes, and the takeover needs three times the TTL of 15s. Consul expires a session
  after twice its TTL, and then waits for a lock delay of 15s. Fix: a TTL of 10s (lease 20s, renewal-interval 5s) and
  lock-delay 1s halve the takeover, but leave a stalled leader less time to stop.
# The defaults of Consul's Go client: a TTL of 15s, renewed every 7.5s; a lock delay of 15s; a retry every 5s.
# Not modelled: health checks, which end the session sooner if the leader's whole node fails, and blocking queries. Here
# the standbys poll in a queue.
system:
  name: raft-lock
  servers: 3
  options: {lease: 30s, renewal-interval: 7500ms, lock-delay: 15s, poll: 5s, expiry-interval: 100ms}
seed: 1
duration: 100s
workload: {name: leader-election, clients: 3}
faults:
  - {kill: {target: {role: holder}}, at: 31s}

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: cluster-reshard-aof
description: >
  The same resharding and faults, but each server syncs every write to its append-only file, so no key is lost.
system:
  name: real-redis
  nodes:
    - r1
    - r2
    - r3
    - {name: new, command: redis-server --protected-mode no --cluster-enabled yes --appendonly yes --appendfsync always}
    - name: operator
      command: |
        sleep 3
        redis-cli --cluster add-node new:6379 r1:6379 > /dev/null
        until redis-cli -h new cluster info | grep -q state:ok; do sleep 0.2; done
        redis-cli --cluster reshard r1:6379 --cluster-from all --cluster-to $(redis-cli -h new cluster myid) \
          --cluster-slots 500 --cluster-yes | tail -n 1
  options:
    topology: cluster
    config: |
      appendonly yes
      appendfsync always
seed: 1
warm-up: 2500ms
duration: 18s
network: {latency: 100us..300us}
workload: {name: register, clients: 4, rate: 100/s, keys: {count: 400}}
faults:
  - pause: {target: {nodes: [r2]}}
    at: 6s
    for: 1s
  - kill: {target: {nodes: [new]}, disk: keep, restart-after: 500ms}
    at: 12s

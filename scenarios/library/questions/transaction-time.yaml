# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: transaction-time
description: >
  What is the cheapest way to order transactions: hybrid logical clocks, or an alternative? Compare them with
  --set system.options.time=locks,oracle,interval. With --set clock.skew=20ms, the clocks are off by more than
  clock-bound, and reads may be stale.
system: {name: raft-txn, nodes: 6, options: {time: hybrid}}
duration: 20s
warm-up: 1s
network: {latency: 500us..1500us}
clock: {skew: 5ms}
workload: {name: list-append, clients: 40, rate: 200/s, timeout: 2s, keys: {count: 20}, options: {reads: 80}}
thresholds: {failed: "< 1%", op-latency.p99: "< 1s", transaction-aborted: "< 100"}

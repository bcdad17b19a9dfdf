# yaml-language-server: $schema=../orrery-scenario.schema.json
name: raft-clock-strobe
description: >
  Clocks jump back and forth by an hour, and some run a fifth too fast. Raft never reads the wall clock, so the
  jumps have no effect. The drift changes its timers, which can affect leadership but not safety.
system: {name: raft-kv, nodes: 5}
duration: 60s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}}
clock: {skew: 2s, drift: 500ppm}
workload: {name: register, rate: 100/s}
faults:
  - clock-strobe: {target: {mode: minority}, by: 1h, period: 200ms}
    at: 5s
    for: 20s
  - clock-drift: {target: {mode: minority}, by: 200000ppm}
    at: 10s
    for: 30s
heal: {at: 48s, converge-within: 5s}
goals: [leader-elected]

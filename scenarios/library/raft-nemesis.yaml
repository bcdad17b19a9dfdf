# yaml-language-server: $schema=../orrery-scenario.schema.json
name: raft-nemesis
description: >
  Random faults of every kind, with a different mix for each seed (swarm testing). This is the scenario to sweep. The
  budget excludes faults that Raft cannot survive. Servers outside the healed core stay faulty. A leader among them may
  be able to send but not receive, so leaders check that they have a quorum.
system: {name: raft-kv, nodes: 5, options: {check-quorum: true}}
duration: 60s
network: {latency: {distribution: lognormal, median: 1ms, p99: 8ms}, loss: 0.1%}
clock: {skew: 50ms, drift: 200ppm}
workload: {name: register, rate: 100/s, keys: {count: 16, distribution: zipfian}}
nemesis: {profile: all, swarm: true, intensity: 40%}
heal: {at: 45s, core: random-quorum, converge-within: 10s}
goals: [leader-changed, entry-overwritten]

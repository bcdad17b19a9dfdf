# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: raft-vote-not-synced
description: >
  A planted bug: a vote is sent before it is on disk. A server that loses power at that moment forgets its vote and
  votes again, so two leaders are elected in one term. The checks that would detect the lost vote itself are disabled,
  so that the run continues until the bug has consequences.
system: {name: raft-kv, nodes: 3, options: {mutant: R04, pre-vote: false, election-timeout: 180ms..200ms}}
seed: 0x2A
duration: 2m
network: {latency: 5ms..40ms}
workload: {name: register, clients: 4, rate: 50/s}
faults:
  - kill: {target: {role: leader}, restart-after: 5ms..30ms}
    every: 700ms..1500ms
  - kill: {target: {reporter: true}, restart-after: 1ms..3ms}
    when: {event: vote-given, times: 1000}
checks: [linearizable, election-safety, leader-append-only, log-matching, leader-completeness, state-machine-safety, commit-monotonic]
expect: election-safety

# yaml-language-server: $schema=../orrery-scenario.schema.json
name: ring-staleness
description: >
  Quorums that do not overlap: R = W = 1 of N = 3, chosen at random, without any repair. Two of three reads miss the
  latest write, as Bailis et al. (2012) predict. To see how much rarer that becomes, ask all owners, or enable
  read-repair or anti-entropy.
system:
  name: dynamo-kv
  nodes: 3
  options: {read-quorum: 1, write-quorum: 1, ask: quorum, read-repair: false, anti-entropy: false}
duration: 60s
network: {latency: 500us..1ms}
workload: {name: mv-register, clients: 20, rate: 400/s, keys: {count: 1000}, mix: {read: 1, write: 1, delete: 0}}

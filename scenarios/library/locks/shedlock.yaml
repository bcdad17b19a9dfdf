# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: shedlock
description: >
  A short job under ShedLock runs several times per period. The clocks of three servers differ by a few seconds, and the
  lock is free again before the next server tries it. Fix: min-hold 30s (lockAtLeastFor), which is longer than the clock
  difference.
# lockAtLeastFor is 0s by default. lockAtMostFor has no default, and 10m is the example in ShedLock's documentation.
# Not modelled: ShedLock writes the minimum hold time to its store, and most of its providers compare times by the
# clients' clocks. Here the client keeps the lock, and one store expires it by the store's clock.
system: {name: redlock, servers: 1, options: {ttl: 10m, durable: true}}
seed: 1
duration: 65m
clock: {skew: 2s}
workload:
  name: scheduled-job
  clients: 3
  options: {period: 15m, length: 100ms, min-hold: 0s, max-hold: 10m}
expect: once-per-period

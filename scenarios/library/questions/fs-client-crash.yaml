# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: fs-client-crash
description: >
  What does a file lose in a crash if it was not synced? A client writes 1000 bytes and syncs them, writes 1000 more,
  and crashes. Another client reads only the first 1000 bytes. It can write to the file once the first client's lease
  has expired. With --set system.options.mutant=F20, a planted bug makes fsync forget the length, and all bytes are
  lost.
system: {name: ring-fs, nodes: 6, options: {lease: 1s}}
duration: 4s
workload:
  name: files
  clients: 2
  think: 1h
  options: {programs: 100}   # for the check fsynced-data-durable
  operations:
    - {client: c1, at: 500ms, f: create, key: 1, value: /log}
    - {client: c1, at: 600ms, f: open, key: 1, value: /log}
    - {client: c1, at: 700ms, f: pwrite, key: 1, value: [1, 0, 100, 1000]}
    - {client: c1, at: 800ms, f: fsync, key: 1, value: 1}
    - {client: c1, at: 900ms, f: pwrite, key: 1, value: [1, 1000, 200, 1000]}
    - {client: c2, at: 1100ms, f: pread, key: 1, value: [/log, 0, 9999]}
    - {client: c2, at: 1200ms, f: open, key: 1, value: /log}
    - {client: c2, at: 3s, f: open, key: 1, value: /log}
faults:
  - kill: {target: {nodes: [c1]}, restart-after: 1s}
    at: 1s

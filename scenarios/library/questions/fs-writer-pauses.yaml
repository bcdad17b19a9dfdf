# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: fs-writer-pauses
description: >
  Can a paused client overwrite another client's changes? A client writes to a file and pauses for 3 seconds, longer
  than its lease. Meanwhile, another client opens the file, writes and closes it. The first client's close is rejected,
  because its fencing token was revoked. With --set system.options.mutant=F09, a planted bug accepts it, and the changes
  are lost.
system: {name: ring-fs, nodes: 6, options: {lease: 1s}}
duration: 6s
workload:
  name: files
  clients: 2
  think: 1h
  options: {programs: 100}   # for the check closed-data-durable
  operations:
    - {client: c1, at: 500ms, f: create, key: 1, value: /log}
    - {client: c1, at: 600ms, f: open, key: 1, value: /log}
    - {client: c1, at: 700ms, f: pwrite, key: 1, value: [1, 0, 100, 1000]}
    - {client: c2, at: 2500ms, f: open, key: 1, value: /log}
    - {client: c2, at: 2600ms, f: pwrite, key: 1, value: [2, 0, 200, 1000]}
    - {client: c2, at: 2700ms, f: close, key: 1, value: 2}
    - {client: c1, at: 3s, f: close, key: 1, value: 1}
    - {client: c2, at: 5s, f: pread, key: 1, value: [/log, 0, 9999]}
faults:
  - pause: {target: {nodes: [c1]}}
    at: 1s
    for: 3s

name: wiped-metadata
duration: 30s
system: {name: ring-fs, nodes: 6}
workload: {name: files, rate: 20/s}
faults: [{kill: {target: [n1,n2,n3], disk: wipe}, at: 28s}]
expect: no-lost-file

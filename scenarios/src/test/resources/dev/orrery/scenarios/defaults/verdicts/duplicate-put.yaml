name: duplicate-put
system: {name: dynamo-kv, nodes: 3, options: {conflicts: client-clock}}
duration: 10s
network: {latency: {p50: 1ms, p99: 20ms}, duplicate: 5%}
workload: {name: mv-register, rate: 50/s}
seed: 5

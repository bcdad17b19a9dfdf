name: many-blocks-are-freed-despite-lost-messages
seed: 0x1
system: {name: ring-fs, nodes: 6, options: {block-size: 4096, block-timeout: 5ms, client-retry: 40ms}}
duration: 3s
network: {latency: 200us, loss: 5%}
workload: {name: files, clients: 2, rate: 100/s, keys: {count: 2}}
heal: {at: 1ms, converge-within: 1s}
checks: [no-orphans]

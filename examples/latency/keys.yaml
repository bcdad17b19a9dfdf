name: keys
description: Five servers on a hash ring, with the URLs of an access log as keys.
system: {name: dynamo-kv, nodes: 5, options: {replicas: 1, read-quorum: 1, write-quorum: 1}}
duration: 10s
workload: {name: mv-register, rate: 500/s, keys: {file: ../load-balance/access.log.gz}}

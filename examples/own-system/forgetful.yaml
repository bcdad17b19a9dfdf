name: forgetful
description: The server acknowledges writes before they are on disk, and loses them when it is killed.
system: {name: notebook, nodes: 3, options: {durable: false}}
duration: 20s
workload: {name: register, mix: {read: 50, write: 50}}
faults:
  - kill: {target: {role: keeper}, restart-after: 1s}
    every: 3s

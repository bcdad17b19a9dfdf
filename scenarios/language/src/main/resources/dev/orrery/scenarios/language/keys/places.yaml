# Networks and machines. What a scenario with `profile: aws-three-zones` does not say itself is taken from here, with a note about options that its
# system lacks. Latencies are one way: half of a measured round trip. Comments name the sources.

lan:
  about: "Machines in one room, with a 1 Gbit/s network and NVMe disks."
  # 0.09 ms round trip: Apache ZooKeeper wiki, ServiceLatencyOverview, 2009. The tail is assumed.
  network: {latency: {distribution: lognormal, median: 45us, p99: 150us}}
  disk: {sync: 12us..58us}                            # same as nvme
  cpu: {cores: 8}
  system: {options: {heartbeat: 100ms, election-timeout: 1s..2s}}
  warm-up: 4s

aws-same-zone:
  about: "Virtual machines in one AWS availability zone, with gp3 disks."
  # 0.26 ms round trip on average, at most 0.35: orensol.com, 2009-05-24, us-east-1.
  network: {latency: {distribution: lognormal, median: 130us, p99: 200us}}
  disk: {sync: {distribution: lognormal, median: 660us, p99: 1440us}}   # same as gp3
  cpu: {cores: 8}
  system: {options: {heartbeat: 100ms, election-timeout: 1s..2s}}
  warm-up: 4s

aws-three-zones:
  about: "Virtual machines in three availability zones of one AWS region, with gp3 disks."
  # 0.94, 1.03 and 1.13 ms round trip between zones: orensol.com, 2009-05-24, us-east-1. 0.82 and 0.83 ms: L. Liesis, 2022-11-29, eu-west-1.
  network:
    latency: {distribution: lognormal, median: 130us, p99: 200us}
    distances:
      - {between: [a, b], latency: {distribution: lognormal, median: 470us, p99: 560us}}
      - {between: [a, c], latency: {distribution: lognormal, median: 510us, p99: 560us}}
      - {between: [b, c], latency: {distribution: lognormal, median: 560us, p99: 630us}}
  disk: {sync: {distribution: lognormal, median: 660us, p99: 1440us}}   # same as gp3
  cpu: {cores: 8}
  system: {nodes: {zones: [a, b, c]}, options: {heartbeat: 100ms, election-timeout: 1s..2s}}
  workload: {zones: [a, b, c]}
  warm-up: 4s

wan-three-regions:
  about: "Virtual machines in us-east (a), us-west (b) and Europe (c), with gp3 disks."
  regions: [us-east, us-west, europe]                 # a scenario may use these names instead of a, b and c
  # 66, 64 and 146 ms round trip: cloudping.co, 2019-09-11. The tails are assumed.
  network:
    latency: {distribution: lognormal, median: 130us, p99: 200us}
    distances:
      - {between: [a, b], latency: {distribution: lognormal, median: 33ms, p99: 38ms}}
      - {between: [a, c], latency: {distribution: lognormal, median: 32ms, p99: 37ms}}
      - {between: [b, c], latency: {distribution: lognormal, median: 73ms, p99: 84ms}}
  disk: {sync: {distribution: lognormal, median: 660us, p99: 1440us}}   # same as gp3
  cpu: {cores: 8}
  # The heartbeat is about one round trip, and the election timeout is ten heartbeats: etcd's tuning guide.
  system: {nodes: {zones: [a, b, c]}, options: {heartbeat: 150ms, election-timeout: 1500ms..3s}}
  workload: {zones: [a, b, c]}
  warm-up: 6s

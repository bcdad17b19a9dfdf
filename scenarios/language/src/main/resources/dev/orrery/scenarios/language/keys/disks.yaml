# Disks. A scenario with `profile: {name: lan, disk: hdd}` takes the time of a sync of a small record from here. Comments name the sources.

nvme:
  about: "An NVMe disk with power-loss protection."
  disk: {sync: 12us..58us}                                              # smalldatum.blogspot.com, 2026-01

nvme-consumer:
  about: "A consumer NVMe disk."
  disk: {sync: 1640us}                                                  # fdatasync on a Samsung 990 Pro: tanelpoder.com, 2025-05-27

gp3:
  about: "An AWS EBS gp3 network volume."
  disk: {sync: {distribution: lognormal, median: 660us, p99: 1440us}}   # fio with fdatasync: besthub.dev, How upgrading EBS volumes boosted etcd

gp2:
  about: "An older AWS EBS gp2 network volume."
  disk: {sync: {distribution: lognormal, median: 1270us, p99: 2670us}}  # same source as gp3

hdd:
  about: "A spinning disk."
  disk: {sync: 5ms..15ms}                                               # about 10 ms: etcd's performance documentation

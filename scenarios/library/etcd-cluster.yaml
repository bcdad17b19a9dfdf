# yaml-language-server: $schema=../orrery-scenario.schema.json
name: etcd-cluster
description: >
  Five etcd-like servers in three AWS zones, under a typical load. Replace them with your own cluster, and see what
  happens when something fails: orrery assess my-cluster.yaml.
system: {like: etcd-3.5, nodes: 5}
profile: aws-three-zones
duration: 20s
workload: {name: register, clients: 50, rate: 200/s}

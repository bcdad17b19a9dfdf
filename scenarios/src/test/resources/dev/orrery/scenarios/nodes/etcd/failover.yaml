name: etcd-failover
description: One client writes to the leader of three etcd members. RealEtcdTest adds a fault at 2 s.
services:
  etcd:
    command: >
      exec etcd --name {self} --data-dir /data/etcd --pre-vote
      --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://{self}:2379
      --listen-peer-urls http://0.0.0.0:2380 --initial-advertise-peer-urls http://{self}:2380
      --initial-cluster etcd-1=http://etcd-1:2380,etcd-2=http://etcd-2:2380,etcd-3=http://etcd-3:2380
    replicas: 3
    ready: {log: ready to serve client requests}
    roles: {leader: became leader, follower: became follower, candidate: became candidate}
test:
  run: /usr/bin/python3 client.py
network: {latency: 100us..500us}
duration: 5s

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: dead-connection
description: >
  The leader's machine loses power. A new leader is elected after two seconds, but applications keep using their dead
  connections until the operating system times them out. With --set workload.driver.keepalive-timeout=2s, they switch to
  the new leader. Based on Grafana Labs' outage of 16 March 2020.
system: {like: etcd-3.5, nodes: 3}
duration: 60s
workload: {name: register, clients: 20, rate: 200/s, timeout: 2s, driver: {keepalive-timeout: 15m}}
faults:
  - {kill: {target: {role: leader}}, at: 15s}
thresholds: {unavailable: ">= 0s"}  # the outage may last until the end

# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: commit-cost
description: >
  How long does a client wait for its transaction to commit, and how many messages does that take? Compares each commit
  protocol with theory: two-phase commit on disks and on Raft groups, parallel commit, and Paxos Commit.
study: commit-cost

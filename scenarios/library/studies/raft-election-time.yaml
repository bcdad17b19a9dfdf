# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: raft-election-time
description: >
  The time without a leader after the leader of five Raft servers crashes, for six ranges of election timeouts.
  Reproduces the figure in the Raft paper, with its medians for comparison.
study: election-time
options:
  trials: 1000
  election-timeouts: [150ms, 150ms..151ms, 150ms..155ms, 150ms..175ms, 150ms..200ms, 150ms..300ms]

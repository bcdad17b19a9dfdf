# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: lock-contention
description: >
  Transaction throughput by contention, for each deadlock policy. Detection does best up to k²n/D of about 2, for n
  concurrent transactions with k locks each on D items. Beyond that it thrashes, while the others keep improving.
study: lock-contention

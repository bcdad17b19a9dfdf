# yaml-language-server: $schema=../../orrery-scenario.schema.json
name: calibration
description: >
  How closely simulated products match the real ones: latencies, throughput and outages that were published by others or
  measured on the real product.
study: calibration

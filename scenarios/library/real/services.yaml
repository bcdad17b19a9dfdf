name: services
description: A template for testing your own services. A worker counts in Redis, and the test checks that the count never goes back.
seed: 1
services:
  # Without these lines of redis.conf, a crash loses the count and the test fails.
  cache: {redis: [appendonly yes, appendfsync always]}
  # db: {postgres: {sql: schema.sql}}
  worker:
    # Replace this with your own command, such as .venv/bin/python -m shop
    command: while sleep 1; do redis-cli -h cache incr count || true; done
    # To run your own files, write "mount: ." here and in the test. Mounts are read-only, and /data is the node's disk.
    mount: []
    # replicas: 2
    # environment: {DATABASE_URL: "postgres://postgres@db/postgres"}
    # ready: {port: 8080}
test:
  mount: []
  # This command runs during the faults. The exit status of both commands is the verdict.
  run: for second in $(seq 15); do sleep 1; redis-cli -h cache get count | grep '^[0-9]' >> /data/counts || true; done
  # This command runs after all faults have ended.
  verify: test -s /data/counts && sort --check --numeric-sort /data/counts
duration: 15s
faults:
  - {kill: {node: cache, restart-after: 2s}, at: 5s}
nemesis: partitions

name: checkout
services:
  db: {postgres: {sql: schema.sql}}
  cache: {redis: [appendonly yes]}
  api:
    command: /usr/bin/python3 -m shop
    replicas: 2
    environment: {DATABASE_URL: "postgres://postgres@db/postgres", DEDUPLICATE_IN: cache}
    ready: {port: 8080}
test:
  run: /usr/bin/python3 tests/place_orders.py              # during the faults
  verify: /usr/bin/python3 -m pytest tests/invariants.py   # after all faults have ended
nemesis: all
duration: 30s

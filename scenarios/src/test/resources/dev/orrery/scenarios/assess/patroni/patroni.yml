# Patroni's default timers, with small files and buffers to keep a run fast.
scope: main
name: "{self}"
restapi: {listen: "0.0.0.0:8008", connect_address: "{address}:8008"}
# As in the model, one address stands for the whole service. Otherwise Patroni also asks for the list of members after each failed request, and
# exceeds its retry_timeout by up to 5 s.
etcd3: {hosts: "lock-service:2379", use_proxies: true}
bootstrap:
  dcs: {ttl: 30, loop_wait: 10, retry_timeout: 10, synchronous_mode: $SYNCHRONOUS}
  initdb: [{wal-segsize: "1"}, {locale: C}]
  pg_hba: [host all all all trust, host replication all all trust]
postgresql:
  listen: "0.0.0.0:5432"
  connect_address: "{address}:5432"
  data_dir: /data/pg
  pgpass: /tmp/pgpass
  authentication: {superuser: {username: postgres}, replication: {username: replicator}}
  parameters: {unix_socket_directories: /tmp, shared_buffers: 16MB}
watchdog: {mode: "off"}

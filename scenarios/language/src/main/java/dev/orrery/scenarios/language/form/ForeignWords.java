package dev.orrery.scenarios.language.form;

import dev.orrery.scenarios.language.Suggestion;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The replacements for words from Chaos Mesh, Jepsen, Toxiproxy or everyday use. These words are errors. For spellings that are
 * accepted, see {@link Alias}.
 */
final class ForeignWords {
    /** Stands for a list that was written instead of a mapping. */
    static final String LIST = "[]";

    /** Stands for a word or number that was written instead of a mapping. */
    static final String SCALAR = "''";

    /** Rows of foreign words and the word to suggest. The first row whose word is allowed at the position applies. */
    private static final String REPLACEMENTS = """
            time-limit run-time runtime length                  | duration
            db database cluster sut                             | system
            generator load traffic                              | workload
            toxics chaos failures experiments schedule events   | faults
            checker checkers assertions invariants properties   | checks
            slo slos limits                                     | thresholds
            concurrency threads workers users vus               | clients
            rps qps throughput ops-per-second                   | rate
            replicas size node-count servers                    | nodes
            type kind                                           | name
            config settings                                     | options
            start start-at after time                           | at
            length lasting                                      | for
            period repeat                                       | every
            trigger on                                          | when
            pod-kill container-kill kill-node crash-node        | kill
            shutdown terminate sigterm                          | stop
            freeze suspend hang sigstop hammer-time gc-pause    | pause
            split netsplit split-brain isolate blackhole        | partition
            drop network-loss                                   | loss
            network-delay lag                                   | delay
            throttle                                            | bandwidth
            stress stress-chaos cpu-stress                      | slow
            clock skew time-chaos time-skew                     | clock-skew
            bump-clock clock-bump                               | clock-jump
            strobe-clock                                        | clock-strobe
            io-latency io-delay disk-latency                    | disk-slow
            bitflip file-corruption disk-corruption             | disk-bit-rot
            rolling-restart                                     | rolling
            env                                                 | environment
            entrypoint cmd                                      | command
            unless-stopped                                      | always
            downtime down-for recover-after                     | restart-after
            time-offset amount delta time                       | by
            probability chance rate                             | percent
            limit                                               | queue
            targets victim victims                              | target
            node pods hosts names                               | nodes
            components sides partitions                         | groups
            type                                                | shape
            random any                                          | one
            random-halves partition-random-halves half          | halves
            one random-node partition-random-node single        | isolate
            minority                                            | majority
            ring partition-majorities-ring                      | majorities-ring
            primary primaries master leader owner               | holder
            lease-duration lease-time session-ttl ttl           | lease
            lease-duration lease-time session-ttl lease         | ttl
            renew-deadline                                      | renewal-timeout
            retry-period                                        | poll
            retry-period                                        | retry-delay
            lock-at-least-for                                   | min-hold
            lock-at-most-for                                    | max-hold
            cron interval fixed-rate                            | period
            failover                                            | takeover
            primary primaries master                            | leader
            replica secondary backup slave                      | follower
            ingress inbound in upstream                         | to
            egress outbound out downstream                      | from
            kill crash pause hammer-time                        | crashes
            partition-random-halves partition-random-node       | partitions
            partition-halves partition-majorities-ring          | partitions
            packet                                              | network
            member                                              | membership
            none                                                | off
            cas-register lin-kv kv key-value read-write         | register
            append txn-list-append                              | list-append
            wr txn-rw-register                                  | rw-register
            set                                                 | g-set
            counter                                             | pn-counter
            lock mutex                                          | critical-section
            linearizability linear knossos                      | linearizable
            no-data-loss durability                             | no-lost-writes
            no-data-loss durability                             | no-confirmed-write-lost
            no-data-loss durability                             | linearizable
            n replication-factor                                | replicas
            r                                                   | read-quorum
            w                                                   | write-quorum
            sloppy-quorum hinted-handoff                        | sloppy
            conflict-resolution resolution lww                  | conflicts
            snapshot-every snapshot-count                       | snapshot-after
            hold hold-time                                      | length
            p50 median                                          | op-latency.p50
            p90                                                 | op-latency.p90
            p95                                                 | op-latency.p95
            p99 latency                                         | op-latency.p99
            errors                                              | error-rate
            success-rate                                        | answered
            downtime outage failover-time recovery-time         | unavailable
            imbalance balance skew load-balance max-load        | balance.requests
            key-imbalance key-balance                           | balance.keys
            keys-moved key-movement rebalance                   | moved-keys
            elections leader-elections                          | leader-elected
            split-brain two-leaders                             | several-leaders
            split-brain single-leader one-leader                | election-safety
            split-brain mutex exclusion                         | mutual-exclusion
            hash-ring ring consistent-hashing consistent-hash   | dynamo-kv
            hashing dht sharding riak dynamodb                  | dynamo-kv
            consensus kv key-value                              | raft-kv
            paxos                                               | multi-paxos-kv
            primary-replica primary-backup replication          | primary-copy
            redis-lock                                          | redlock
            lease lease-lock                                    | raft-lease-lock
            locks locking semaphore                             | critical-section
            downtime down-for restart-after                     | down
            join scale-up scale-out add-server                  | add-node
            leave decommission scale-down remove-server         | remove-node
            """;

    /** Rows of a mapping or the noun of a choice ({@code *} for any), foreign words, and advice where no single word replaces them. */
    private static final String ADVICE = """
            scenario | api-version kind metadata spec | a scenario is not a Kubernetes resource: write name, system, workload and \
            faults at the top, such as faults: [{delay: {by: 100ms}, at: 5s, for: 10s}]
            scenario | services | this build of Orrery cannot run services: use the full program, orrery.jar
            scenario | test | a test needs programs to test: write services instead of system and workload
            services | system workload checks thresholds goals | with services, your test sends the requests and checks the results: remove this key
            services | heal | all faults are healed at the end of the duration: remove this key
            service  | image build | there are no containers: write command with an installed or mounted program, postgres: {} or redis: []
            service  | ports expose networks links | every node reaches every port of a service by the service's name: remove this key
            service  | volumes working_dir working-dir | write mount: DIRECTORY for read-only files and the working directory, and keep data in /data
            service  | healthcheck | write ready: {port: 8080} or ready: {log: listening}
            service  | env_file | write the variables under environment, or start the command with: set -a; . ./.env;
            service  | deploy | write replicas directly in the service
            scenario | nemesis-interval | random faults have no interval: write nemesis: {intensity: 30%}, or a fault with every: 10s
            scenario | test-count | a scenario is one run: remove the key, and use orrery sweep --seeds N
            nemesis  | [] faults | choose one profile, such as nemesis: all or nemesis: {profile: partitions}
            nemesis  | interval | random faults have no interval: write intensity: 30% for the fraction of time with faults
            system   | etcd consul zookeeper kafka redis mongodb cassandra patroni | a product is a profile: write like instead of name, \
            and see orrery list profiles for the versions
            system   | lock locks mutex distributed-lock lock-service | choose a lock: central-lock (one server), redlock (a Redis \
            quorum), raft-lock or raft-lease-lock (consensus)
            rolling  | interval delay wait gap stagger | write the time between two nodes as pause: 2s, and each node's downtime as down: 1s
            disk-slow | latency delay by | this fault multiplies the latencies under 'disk': write a factor, such as factor: 100
            slow     | latency delay by | this fault multiplies the processing time: write a factor, such as factor: 100
            fault    | '' | write each fault with a time, such as {kill: {}, at: 5s}, or use nemesis: all for random faults
            fault    | mode | write it in the fault, such as kill: {mode: one}
            fault    | restart recover reboot | a restart is part of the crash: write kill: {restart-after: 5s}
            fault    | resume heal stop-partition | a fault ends by itself: add for: 5s to the fault, and remove this entry
            fault    | until end stop-at | write the duration instead of the end time, such as for: 5s
            fault    | cron scheduler | write the period as a duration, such as every: 30s
            fault    | pod-failure | write kill: {}, and for: 30s for the time until the node restarts
            fault    | reset-peer down | to reject messages, write partition: {block: reject}
            fault    | slicer slow-close limit-data | the network carries whole messages, not byte streams: use delay, loss or bandwidth
            fault    | attributes | write the parameters in the fault itself, such as delay: {by: 100ms, jitter: 10ms}
            fault    | name | faults have no names: remove the key, or write a comment
            timeout  | '' timeout | this fault fires a timer early: to stop all messages, write partition: {} instead of timeout
            *        | selector label-selectors | select nodes with target: {nodes: [n1]}, target: {role: leader} or target: {zone: a}
            *        | toxicity | a fault applies to every message of its target: remove the key, or use loss or reorder with a percent
            *        | stream | write direction: to (upstream) or direction: from (downstream) in the fault, with a target
            delay    | correlation | delays are independent of each other: remove the key
            bandwidth | buffer | there is no token bucket: remove the key, and limit the waiting bytes with queue
            network  | jitter | write the latency as a range, such as latency: 1ms..3ms
            workload | read-ratio write-ratio | write the weight of each operation, such as mix: {read: 80, write: 20}
            workload | hold hold-time | write the time in the critical section as 'length' under the workload's options
            kill     | wipe wipe-disk lose-disk | to restart with an empty disk, write disk: wipe
            partition | from to | write both sides, such as between: [n1, servers]
            node     | leader follower holder | this key takes node names: write a role as the target, or in a partition's 'between'
            metric   | leader-changes | write leader-elected to count all won elections, or leader-changed to omit re-elections
            system   | zones | write the zones with the nodes, such as nodes: {count: 6, zones: [a, b, c]}
            *        | between | only a partition has two sides: write one side as the target, and add peers: all to include clients
            metric   | stale-reads | stale reads are the subject of checks: list read-your-writes or no-stale-reads under 'checks'
            add-node | count | each add-node adds one server: repeat the fault
            system option | fsync | to acknowledge writes that are not durable, add the fault disk-ignored-sync
            target   | count | write mode: fixed, value: 2 for two nodes
            mode     | random-max-percent | write mode: fixed-percent, which always affects the percentage given by value
            """;

    private ForeignWords() {}

    /** Returns the allowed word that means the same as a foreign word; empty if there is none. */
    static Optional<String> replacement(String word, Collection<String> allowed) {
        return REPLACEMENTS
                .lines()
                .map(ForeignWords::cells)
                .filter(row -> contains(row.get(0), word) && allowed.contains(row.get(1)))
                .map(row -> row.get(1))
                .findFirst();
    }

    /**
     * Returns advice for a foreign word; empty if there is none.
     *
     * @param where the name of the mapping that has the word as a key, or the noun of the choice that has it as a value
     */
    static Optional<String> advice(String where, String word) {
        return ADVICE.lines()
                .map(ForeignWords::cells)
                .filter(row -> (row.get(0).equals("*") || row.get(0).equals(where)) && contains(row.get(1), word))
                .map(row -> row.get(2))
                .findFirst();
    }

    /** Returns other spellings of a number with a unit. A caller suggests the first that is valid for its key. */
    static List<String> respellings(String value) {
        return List.of(
                value.replaceFirst("^(@every +|\\+)", ""),
                value.replaceFirst("^([0-9.]+)-([0-9.]+)([a-z]+)$", "$1$3..$2$3"),
                value.replaceFirst("(?<=[a-z]) *- *(?=[0-9])", ".."),
                value.replaceFirst("(?<=[0-9])KB", "kB"),
                value.replaceFirst("(?<=[0-9][KMGT]i)$", "B"),
                value.replaceFirst("^([0-9]+) *(rps|qps|ops/s|req/s)?$", "$1/s"),
                // A number up to 1 could also be a fraction.
                value.replaceFirst("^(([2-9]|[1-9][0-9]+)(\\.[0-9]+)?)$", "$1%"));
    }

    private static List<String> cells(String row) {
        return Arrays.stream(row.split("\\|", -1)).map(String::strip).toList();
    }

    private static boolean contains(String words, String word) {
        return List.of(words.split(" ", -1)).contains(Suggestion.hyphenated(word));
    }
}

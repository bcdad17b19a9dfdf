package dev.orrery.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The targets of faults among services, and their heal. */
@Tag("slow")
final class ServiceFaultsTest extends ServiceRuns {
    /** The second replica leads from 2s to 6s, and the third from 4s on. */
    private static final String ELECTION = """
            name: own
            duration: 8s
            test: {verify: 'true'}
            services:
              db:
                replicas: 3
                roles: {leader: elected, follower: [started, no longer elected]}
                command: |
                  echo started
                  case {self} in
                    db-2) sleep 2; echo elected; sleep 4; echo no longer elected ;;
                    db-3) sleep 4; echo elected ;;
                  esac
                  sleep 999
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '#', textBlock = """
            {kill: {role: leader}, at: 2s} # [db-2]
            {kill: {role: leader, mode: all}, at: 6s} # [db-3]
            {kill: {role: follower, mode: all}, at: 6s} # [db-1, db-2]
            {kill: {role: db, mode: all}, at: 2s} # [db-1, db-2, db-3]
            {kill: {role: leader}, when: {role: leader}} # [db-2]
            """)
    void faultHitsTheNodesWithTheRole(String fault, String nodes) throws Exception {
        run(0, ELECTION + "faults: [" + fault + "]");

        assertEquals(nodes, result().plan().steps().get(0).nodes().toString());
    }

    @ParameterizedTest
    @CsvSource({"1, 1900ms", "0, 2100ms"})
    void overlapOfLeadersIsMeasured(int exitCode, String limit) throws Exception {
        run(exitCode, ELECTION + "thresholds: {several-leaders: < " + limit + "}");
    }

    @Test
    void shortOverlapThatMissesItsThresholdIsDescribed() throws Exception {
        run(
                1,
                ELECTION.replace("sleep 4; echo no", "sleep 2.5; echo no")
                        + "faults: [{pause: {node: db-2}, at: 3300ms, for: 400ms}]\nthresholds: {several-leaders: < 100ms}");

        assertEquals(1, result().details().overlaps().size());
    }

    /** The clog holds no message back, so the run is inconclusive. It would fail if the clog reached {@code verify}. */
    @Test
    void healCoversATestThatStartsLater() throws Exception {
        requireRedis();
        run(
                3,
                "cache: {redis: []}",
                "verify: timeout 5 redis-cli -h cache ping",
                "{clog: {target: cache, peers: all}, at: 1s, for: 20s}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "clock-jump: {target: cache, by: 1000s}, at: 1s",
                "clock-jump: {target: cache, by: -1000s}, at: 3s",
                "clock-skew: {target: cache, by: 1000s}, at: 1s, for: 2s",
                "clock-skew: {target: cache, by: 1000s}, at: 1s, for: 20s"
            })
    void keyThatWasSetDuringAClockFaultExpiresAndClocksAgree(String fault) throws Exception {
        requireRedis();
        run(
                0,
                "cache: {redis: []}",
                "run: sleep 2.5; redis-cli -h cache set lock 1 px 9000; sleep 1, verify: 'test $(redis-cli -h cache exists lock) = 0; set $(redis-cli -h cache time); test $1 = $(date +%s)'",
                "{" + fault + "}");
    }

    @Tag("long")
    @Tag("servers")
    @ParameterizedTest
    @ValueSource(strings = {"", "run: sleep 10"})
    void correctServiceWithExpiringKeysPassesAllFaults(String run) throws Exception {
        requireRedis();
        Files.writeString(directory.resolve("own.yaml"), """
                name: own
                duration: 10s
                nemesis: all
                services:
                  cache: {redis: []}
                  cron:
                    command: |
                      job="if redis.call('set', 'lock', 1, 'nx', 'px', 1000) then redis.call('incr', 'runs') end"
                      while :; do timeout 1 redis-cli -h cache eval "$job" 0 || true; sleep 2; done
                test:
                  verify: before=$(redis-cli -h cache get runs); sleep 5; test "$(redis-cli -h cache get runs)" -gt "${before:-0}"
                """ + "  " + run);
        orrery(0, "sweep", file("own.yaml"), "--seeds", "200", "--out", file("out"));
    }

    private static void requireRedis() {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/redis-server")), "this test needs redis-server");
    }

    @Test
    void roleThatIsNeverPrintedCausesAWarning() throws Exception {
        run(3, ELECTION.replace("leader: elected", "leader: chosen") + "thresholds: {several-leaders: < 1s}");
        assertEquals("roles.leader", result().plan().caveats().get(0).key());
    }

    @Test
    void mistypedFollowerPatternCausesAWarning() throws Exception {
        run(0, "api: {command: echo elected; sleep 999, roles: {leader: elected, follower: lots}}", "run: echo", "");
        assertEquals("roles.follower", result().plan().caveats().get(0).key());
    }

    @Test
    void leadersOfSeparateClustersAreNotCompared() throws Exception {
        run(
                3,
                ELECTION
                        + "  queue: {command: 'echo elected; sleep 999', roles: {leader: elected}}\nthresholds: {several-leaders: < 3s}");
    }

    @Test
    void roleThatOnlyALongerStringContainsCausesAWarning() throws Exception {
        run(
                0,
                "api: {command: echo not elected; sleep 999, roles: {leader: elected, follower: not elected}}",
                "run: echo elected",
                "");
        assertEquals("roles.leader", result().plan().caveats().get(0).key());
    }
}

package dev.orrery.supervisor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Failures of real servers. Each script runs with seed 0 under the supervisor, and as ordinary processes on loopback, with the same outcome. */
@Tag("long")
@Tag("servers")
final class SameAsLinuxTest {
    private static final String REDIS = """
            serve() { port=$1; shift; mkdir -p $port; redis-server "$@" --bind 127.0.0.1 --port $port --dir $port --save '' > /dev/null & }
            await() { port=$1; text=$2; shift 2; until redis-cli -p $port "$@" 2>&1 | grep -q "$text"; do sleep 0.1; done; }
            serve $A --repl-diskless-sync-delay 0; primary=$!
            serve $B --replicaof 127.0.0.1 $A
            await $B master_link_status:up info
            """;

    @TempDir
    private Path directory;

    @Test
    void quickRestartWipesTheReplica() throws Exception {
        assertBothPrint(List.of("before: value", "after:"), REDIS + """
                redis-cli -p $A set key value > /dev/null
                await $B value get key
                echo before: $(redis-cli -p $B get key)
                kill -9 $primary; wait $primary
                serve $A --repl-diskless-sync-delay 0
                await $A state=online info
                await $B master_link_status:up info
                echo after: $(redis-cli -p $B get key)
                """);
    }

    @Test
    void sentinelFailoverGrantsALockTwice() throws Exception {
        assertBothPrint(List.of("first: OK", "second, on the primary:", "second, after the failover: OK"), REDIS + """
                printf 'sentinel monitor main 127.0.0.1 %s 1\\nsentinel down-after-milliseconds main 1000\\n' $A > sentinel.conf
                serve $C $PWD/sentinel.conf --sentinel
                await $C '^ok$' sentinel replicas main
                redis-cli -p $A acl setuser default -psync -sync > /dev/null
                redis-cli -p $A client kill type replica > /dev/null
                echo first: $(redis-cli -p $A set lock a nx px 60000)
                echo second, on the primary: $(redis-cli -p $A set lock b nx px 60000)
                kill -9 $primary
                await $C $B sentinel get-master-addr-by-name main
                echo second, after the failover: $(redis-cli -p $B set lock b nx px 60000)
                """);
    }

    @Test
    void readCommittedLosesAnUpdate() throws Exception {
        assertBothPrint(List.of("read committed: 1", "repeatable read: 1 of 2 fails"), """
                export PGHOST=127.0.0.1 PGPORT=$A PGUSER=postgres
                initdb -D pg -U postgres -N --wal-segsize=1 --locale=C > /dev/null
                postgres -D pg -h 127.0.0.1 -k '' -c shared_buffers=16MB &
                until psql -qc 'create table t as select 0 n'; do sleep 0.1; done
                add() {
                  psql -qAt -v ON_ERROR_STOP=1 <<END
                begin isolation level $1;
                select n from t \\gset
                \\! touch $2; until [ -e $3 ]; do sleep 0.1; done
                update t set n = :n + 1;
                commit;
                END
                }
                add 'read committed' a b & first=$!; add 'read committed' b a; wait $first
                echo read committed: $(psql -Atc 'select n from t')
                add 'repeatable read' c d & first=$!; add 'repeatable read' d c; second=$?; wait $first
                echo repeatable read: $(( ($? > 0) + (second > 0) )) of 2 fails
                pg_ctl stop -D pg -s
                """);
    }

    private void assertBothPrint(List<String> expected, String steps) throws Exception {
        Machines.bash("");
        String script = "exec 2> /dev/null; trap 'kill $(jobs -p)' EXIT\n" + steps;
        String path = Executables.directory(Executables.find("initdb")) + ":"
                + Executables.directory(Executables.find("redis-server")) + ":/usr/bin:/bin";
        Map<String, String> variables = Map.of("PATH", path, "A", freePort(), "B", freePort(), "C", freePort());

        NativeProgram program =
                NativeProgram.shell("bash script # redis-server initdb").file("script", script);
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            program = program.environment(variable.getKey(), variable.getValue());
        }
        try (Machines machines = new Machines(0)) {
            machines.add("n1", program);
            assertEquals(
                    expected,
                    machines.run(Duration.ofMinutes(1)).stream()
                            .filter(line -> !line.startsWith("orrery:"))
                            .toList());
        }
        assertEquals(expected, onLinux(script, variables));
    }

    private static String freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return Integer.toString(socket.getLocalPort());
        }
    }

    private List<String> onLinux(String script, Map<String, String> variables) throws Exception {
        List<String> command = new ArrayList<>(List.of("bash", "-c", script));
        if (System.getProperty("user.name").equals("root")) {
            // PostgreSQL does not run as root.
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
            command.addAll(0, List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"));
        }
        Path output = directory.resolve("output");
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(directory.toFile()).redirectOutput(output.toFile());
        builder.environment().putAll(variables);
        Process process = builder.start();
        try {
            assertTrue(process.waitFor(3, TimeUnit.MINUTES), "the script did not end");
            return Files.readAllLines(output);
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}

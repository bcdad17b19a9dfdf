package dev.orrery.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The fault {@code reset}, compared with a relay on the real loopback interface that resets both of its connections. */
@Tag("slow")
final class ConnectionResetTest extends ServiceRuns {
    private static final String ENDS = """
            import errno, socket, struct, sys, threading, time

            def observe(name, end, calls):
                end.send(b"x")
                time.sleep(2)
                results = []
                for call in calls:
                    try:
                        results.append(end.recv(9) if call == "r" else end.send(b"y"))
                    except OSError as error:
                        results.append(errno.errorcode[error.errno])
                sys.stdout.write(f"{name} sees {results}\\n")

            def relay(front, back):
                one, other = front.accept()[0], socket.create_connection(back.getsockname())
                one.send(other.recv(1))
                other.send(one.recv(1))
                time.sleep(0.2)
                for end in one, other:
                    end.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
                    end.close()

            role, calls = sys.argv[1:]
            if role == "server":
                listener = socket.create_server(("", 80))
                observe(role, listener.accept()[0], calls)
                time.sleep(999)
            elif role == "client":
                observe(role, socket.create_connection(("server", 80)), calls)
                time.sleep(3)
            else:
                front, back = socket.create_server(("127.0.0.1", 0)), socket.create_server(("127.0.0.1", 0))
                threading.Thread(target=relay, args=(front, back)).start()
                threading.Thread(target=lambda: observe("server", back.accept()[0], calls)).start()
                observe("client", socket.create_connection(front.getsockname()), calls)
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rrrw | server | ''
            wwrr | test   | ''
            rwr  | server | ', {pause: server, at: 500ms, for: 1s}'
            """)
    void bothEndsSeeWhatTheySeeOnLinux(String calls, String target, String otherFaults) throws Exception {
        Files.writeString(directory.resolve("ends.py"), ENDS);
        run(
                0,
                "server: {command: /usr/bin/python3 ends.py server " + calls + ", ready: {port: 80}}",
                "run: /usr/bin/python3 ends.py client " + calls,
                "{reset: " + target + ", at: 1s}" + otherFaults);
        Path real = directory.resolve("real.log");
        Process linux = new ProcessBuilder("/usr/bin/python3", file("ends.py"), "all", calls)
                .redirectOutput(real.toFile())
                .start();
        try {
            assertTrue(linux.waitFor(1, TimeUnit.MINUTES));
        } finally {
            linux.destroyForcibly();
        }
        assertEquals(2, observations(real).size());
        assertEquals(observations(real), observations(directory.resolve("out/own/0x1/nodes.log")));
    }

    private static List<String> observations(Path log) throws Exception {
        return Files.readAllLines(log).stream()
                .filter(line -> line.contains(" sees "))
                .map(line -> line.replaceFirst(".*?(\\w+ sees)", "$1"))
                .sorted()
                .toList();
    }

    @Test
    void resetWithoutAConnectionDoesNotTakePlace() throws Exception {
        run(3, "s: {command: sleep 999}", "run: sleep 10", "{reset: s, at: 1s}");
        assertTrue(result().checks().get(0).message().endsWith("without faults"));
    }

    @Test
    void simulatedSystemRejectsIt() throws Exception {
        run(2, "{name: own, system: raft-kv, duration: 2s, faults: [{reset: n1, at: 1s}]}");
    }
}

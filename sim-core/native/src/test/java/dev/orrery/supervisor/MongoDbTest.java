package dev.orrery.supervisor;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.orrery.sim.disk.CrashPolicy;
import dev.orrery.sim.node.NodeId;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The real MongoDB, which needs files in /proc and /sys. The run has seed 0. */
@Tag("long")
@Tag("servers")
final class MongoDbTest extends BothConfinements {
    /** Speaks the wire protocol itself, so that the test needs no driver. */
    private static final String CLIENT = """
            import socket, struct, time

            def element(name, value):
                name = str(name).encode() + bytes(1)
                if isinstance(value, int): return bytes([16]) + name + struct.pack('<i', value)
                if isinstance(value, str): return bytes([2]) + name + struct.pack('<i', len(value) + 1) + value.encode() + bytes(1)
                if isinstance(value, list): return bytes([4]) + name + document(dict(enumerate(value)))
                return bytes([3]) + name + document(value)

            def document(fields):
                body = b''.join(element(*each) for each in fields.items())
                return struct.pack('<i', len(body) + 5) + body + bytes(1)

            def count_after(**command):
                body = document({**command, '$db': 'shop'})
                with socket.create_connection(('db', 27017)) as link, link.makefile('rb') as stream:
                    link.sendall(struct.pack('<5ib', len(body) + 21, 1, 0, 2013, 0, 0) + body)
                    response = stream.read(struct.unpack('<i', stream.read(4))[0] - 4)
                return response[response.index(element('n', 0)[:3]) + 3]

            time.sleep(4)
            print('client: inserted', count_after(insert='orders', documents=[{'_id': 1}, {'_id': 2}], writeConcern={'j': 1}))
            time.sleep(5)
            print('client: found', count_after(count='orders', query={'_id': {'$gt': 0}}))
            """;

    @Test
    void journaledWriteSurvivesAPowerCut() {
        String bin = System.getenv("ORRERY_MONGODB");
        assumeTrue(bin != null, "this test needs ORRERY_MONGODB, the directory with mongod");
        try (Machines machines = new Machines(0)) {
            NodeId db = machines.add(
                    "db", Machines.command(bin + "/mongod", "--dbpath", "/data", "--bind_ip", "{address}"));
            machines.add("client", Machines.command("/usr/bin/python3", "-uc", CLIENT));

            assertClientPrints("client: inserted 2", machines.run(ofSeconds(5)));
            machines.simulation.kill(db, CrashPolicy.LOSE_UNSYNCED);
            machines.simulation.restart(db);
            assertClientPrints("client: found 2", machines.run(ofSeconds(5)));
        }
    }

    private static void assertClientPrints(String expected, List<String> lines) {
        assertEquals(
                List.of(expected),
                lines.stream().filter(line -> line.startsWith("client:")).toList(),
                () -> String.join("\n", lines));
    }
}

package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.junit.Trial;
import dev.orrery.programs.Program;
import dev.orrery.programs.ProgramClients;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Typed clients, and the addresses at which clients reach a server. */
// A simulated host has one address.
@SuppressWarnings("AddressSelection")
public final class ClientTrials {
    private static final int PORT = 7000;

    private static Trial trial(Program.Main server, ProgramClients.Factory client) {
        return Trial.of("clients", new Seed(0))
                .servers(1, Program.server(server))
                .clients(1, Program.client(client))
                .withoutFaults()
                .set("duration", "3s");
    }

    /** Returns a trial whose only client keeps the data itself. */
    private static Trial alone(ProgramClients.Factory client) {
        return trial((self, all) -> KvServer.main("7000"), client);
    }

    private static void assertFails(Trial trial, String symptom) {
        Throwable thrown = assertThrows(Throwable.class, trial::run);
        assertTrue(thrown.toString().contains(symptom), thrown::toString);
    }

    private static class Plain implements ProgramClients.Registers {
        final Map<Long, Long> values = new HashMap<>();

        @Override
        public @Nullable Long read(long key) {
            return values.get(key);
        }

        @Override
        public void write(long key, long value) {
            values.put(key, value);
        }
    }

    private static final class Complete extends Plain {
        private final boolean deletes;

        Complete(boolean deletes) {
            this.deletes = deletes;
        }

        @Override
        public boolean compareAndSet(long key, long expected, long value) {
            return values.replace(key, expected, value);
        }

        @Override
        public void delete(long key) {
            if (deletes) {
                values.remove(key);
            }
        }
    }

    @Test
    void registersHaveTypedOperations() {
        String mix = "{read: 1, write: 1, cas: 1, delete: 1}";
        alone(servers -> new Complete(true)).set("workload.mix", mix).run();
        assertFails(alone(servers -> new Complete(false)).set("workload.mix", mix), "linearizable failed");
    }

    private static final class Sum implements ProgramClients.Counter {
        private final long factor;
        private long sum;

        Sum(long factor) {
            this.factor = factor;
        }

        @Override
        public void increment(long amount) {
            sum += factor * amount;
        }

        @Override
        public long read() {
            return sum;
        }
    }

    @Test
    void aCounterHasTypedOperations() {
        alone(servers -> new Sum(1)).workload("pn-counter").run();
        assertFails(alone(servers -> new Sum(2)).workload("g-counter"), "eventual failed");
    }

    @Test
    void aMissingOperationFailsTheTest() {
        assertFails(
                alone(servers -> new Plain()).mix("cas", 1),
                "the client com.example.ClientTrials$Plain does not implement the operation cas: override compareAndSet, or remove cas from the mix");
        assertFails(alone(servers -> new Plain()).mix("delete", 1), "override delete, or remove delete from the mix");
        assertFails(
                alone(servers -> new Plain()).exactlyOnce("n1"),
                "use the workload register with numbers as keys, or override call");
        assertFails(alone(servers -> new Sum(1)), "use the workload g-counter or pn-counter, or override call");
    }

    private static Trial listeningAt(String address) {
        return trial(
                        (self, all) -> {
                            try (ServerSocket listener = new ServerSocket(PORT, 50, InetAddress.getByName(address))) {
                                while (true) {
                                    listener.accept().close();
                                }
                            }
                        },
                        servers -> (f, key, value) -> {
                            new Socket("n1", PORT).close();
                            return null;
                        })
                .mix("write", 1);
    }

    @Test
    void otherNodesCannotReachAListenerAtTheLoopbackAddress() {
        listeningAt("0.0.0.0").run();
        listeningAt("n1").run();
        assertFails(listeningAt("localhost"), "Connection refused");
    }

    private static Trial receivingAt(String address) {
        return trial(
                        (self, all) -> {
                            try (DatagramSocket socket = new DatagramSocket(PORT, InetAddress.getByName(address))) {
                                while (true) {
                                    socket.send(receive(socket));
                                }
                            }
                        },
                        servers -> (f, key, value) -> {
                            try (DatagramSocket socket = new DatagramSocket()) {
                                socket.send(new DatagramPacket(new byte[1], 1, InetAddress.getByName("n1"), PORT));
                                socket.setSoTimeout(100);
                                receive(socket);
                                return null;
                            }
                        })
                .mix("write", 1);
    }

    private static DatagramPacket receive(DatagramSocket socket) throws IOException {
        DatagramPacket packet = new DatagramPacket(new byte[1], 1);
        socket.receive(packet);
        return packet;
    }

    @Test
    void otherNodesCannotReachADatagramSocketAtTheLoopbackAddress() {
        receivingAt("0.0.0.0").run();
        receivingAt("n1").run();
        assertFails(receivingAt("localhost"), SocketTimeoutException.class.getName());
    }

    private static void connectToItself() throws IOException {
        InetAddress own = InetAddress.getLocalHost();
        InetAddress loopback = InetAddress.getLoopbackAddress();
        for (InetAddress to : List.of(own, loopback)) {
            try (ServerSocket listener = new ServerSocket(PORT);
                    Socket near = new Socket(to, PORT);
                    Socket far = listener.accept();
                    DatagramSocket socket = new DatagramSocket(PORT)) {
                assertEquals(
                        List.of(to, to, to, to),
                        List.of(
                                near.getLocalAddress(),
                                near.getInetAddress(),
                                far.getLocalAddress(),
                                far.getInetAddress()));
                socket.send(new DatagramPacket(new byte[1], 1, to, PORT));
                assertEquals(to, receive(socket).getAddress());
            }
            try (ServerSocket listener = new ServerSocket(PORT, 50, to)) {
                assertThrows(
                        ConnectException.class,
                        () -> new Socket(to.equals(own) ? loopback : own, listener.getLocalPort()));
            }
        }
        InetAddress other = InetAddress.getByName("n1");
        assertThrows(BindException.class, () -> new ServerSocket(PORT, 50, other));
        assertThrows(SocketException.class, () -> new Socket(other, PORT, loopback, 0));
    }

    @Test
    void aConnectionToTheOwnAddressShowsItAtBothEnds() {
        Trial trial = alone(servers -> (f, key, value) -> {
            connectToItself();
            return null;
        });
        trial.mix("write", 1).rate(10).run(Duration.ofSeconds(2));
    }
}

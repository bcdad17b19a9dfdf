package com.example;

import static com.example.CorrectPrograms.PORT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.junit.Trial;
import dev.orrery.programs.Program;
import dev.orrery.programs.ProgramClients;
import dev.orrery.sim.check.model.Model;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.Invocation;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Hunts raise no false alarm for the {@link CorrectPrograms}, and find the bug in a wrong variant of each. */
// A simulated host has one address.
@SuppressWarnings("AddressSelection")
public class CorrectProgramTrials {
    /** The same trials with more seeds. To run even more, set the environment variable {@code ORRERY_CORRECT_SEEDS}. */
    public static final class ManySeeds extends CorrectProgramTrials {
        @Override
        int seeds() {
            return Integer.parseInt(System.getenv().getOrDefault("ORRERY_CORRECT_SEEDS", "40"));
        }
    }

    /** Returns the number of seeds for each correct program. */
    int seeds() {
        return 3;
    }

    private interface Variants {
        Trial trial(long seed, boolean isCorrect);
    }

    private void assertVerdicts(Variants variants, long failingSeed, String symptom) {
        List<String> alarms = new ArrayList<>();
        for (long seed = 0; seed < seeds(); seed++) {
            try {
                variants.trial(seed, true).run();
            } catch (AssertionError | RuntimeException alarm) {
                alarms.add("seed " + seed + ": " + alarm);
            }
        }
        assertEquals(List.of(), alarms);
        Throwable found = assertThrows(Throwable.class, variants.trial(failingSeed, false)::run);
        assertTrue(found.toString().contains(symptom), found::toString);
    }

    private static Trial hunt(long seed, Program server, ProgramClients clients) {
        return Trial.of("correct", new Seed(seed))
                .servers(1, server)
                .clients(3, clients)
                .rate(20)
                .hunt();
    }

    private static Trial atomicReplace(long seed, boolean isCorrect) {
        return hunt(
                seed,
                Program.server((self, all) -> CorrectPrograms.atomicReplace(isCorrect)),
                Program.client(KvClient::new));
    }

    @Test
    void anAtomicReplaceNeedsADirectorySync() {
        assertVerdicts(CorrectProgramTrials::atomicReplace, 8, "linearizable failed");
    }

    private static Trial writeAheadLog(long seed, boolean isCorrect) {
        return hunt(
                seed,
                Program.server((self, all) -> CorrectPrograms.writeAheadLog(isCorrect)),
                Program.client(KvClient::new));
    }

    @Test
    void aWriteAheadLogNeedsASync() {
        assertVerdicts(CorrectProgramTrials::writeAheadLog, 4, "linearizable failed");
    }

    @Test
    void aReadErrorDuringABootLosesNoData() {
        writeAheadLog(0, true)
                .set("hunt", "false")
                .faults(
                        "[{kill: {restart-after: 100ms}, at: 1s}, {disk-read-error: {percent: 100%}, at: 900ms, for: 1s}]")
                .run(Duration.ofSeconds(4));
    }

    private static Trial echo(long seed, boolean isCorrect) {
        return hunt(
                        seed,
                        Program.server((self, all) -> CorrectPrograms.echo(isCorrect)),
                        Program.client(servers -> (f, key, value) -> requestEcho()))
                .mix("write", 1);
    }

    private static @Nullable Object requestEcho() throws IOException {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        int length = random.nextInt(random.nextInt(10) == 0 ? CorrectPrograms.MAX_ECHO_BYTES : 20_000);
        byte[] expected = new byte[length + 1];
        for (int i = 0; i < length; i++) {
            expected[i] = (byte) (i % 127);
        }
        expected[length] = CorrectPrograms.END;
        try (Socket socket = new Socket("n1", PORT)) {
            socket.getOutputStream().write(expected, 0, length);
            socket.shutdownOutput();
            byte[] echo = socket.getInputStream().readAllBytes();
            int mismatch = Arrays.mismatch(expected, echo);
            if (mismatch == echo.length) {
                throw new EOFException("the server has died during its response");
            }
            assertEquals(-1, mismatch, "the echo differs");
            return null;
        }
    }

    @Test
    void anEchoServerMustReadToTheEnd() {
        assertVerdicts(CorrectProgramTrials::echo, 2, "the echo differs");
    }

    /** Sends a line on a new connection, and returns the response. */
    private static String request(String line, int timeoutMillis) throws IOException {
        try (Socket socket = new Socket("n1", PORT)) {
            socket.setSoTimeout(timeoutMillis);
            socket.getOutputStream().write((line + "\n").getBytes(UTF_8));
            String response = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine();
            if (response == null) {
                throw new EOFException("the server has closed the connection");
            }
            return response;
        }
    }

    /** A lock whose state is the number of its holder, or 0. Both operations return whether no other client held it. */
    private static final class LockModel implements Model<Long> {
        @Override
        public Long initial() {
            return 0L;
        }

        @Override
        public @Nullable Long step(Long holder, Operation operation) {
            boolean isAvailable = holder == 0 || holder.equals(operation.input());
            if (operation.outcome() == Operation.Outcome.OK
                    && !Boolean.valueOf(isAvailable).equals(operation.output())) {
                return null;
            }
            if (!isAvailable) {
                return holder;
            }
            return operation.f().equals("acquire") ? (Long) operation.input() : Long.valueOf(0);
        }
    }

    private static Trial lock(long seed, boolean isCorrect) {
        ProgramClients clients =
                Program.client(servers -> (f, key, client) -> Boolean.valueOf(request(f + " " + client, 0)));
        return hunt(seed, Program.server((self, all) -> CorrectPrograms.lock(isCorrect)), clients)
                .workload(
                        (client, ordinal, random) ->
                                new Invocation(ordinal % 2 == 0 ? "acquire" : "release", null, client + 1L),
                        new LockModel());
    }

    @Test
    void aLockServerMustCheckAndGrantAtomically() {
        assertVerdicts(CorrectProgramTrials::lock, 6, "linearizable failed");
    }

    /** A client that tries each order three times. */
    private record Customer(boolean keepsKey) implements ProgramClients.Lists {
        @Override
        public void add(long order) throws IOException {
            UUID key = UUID.randomUUID();
            for (int attempt = 1; ; attempt++) {
                try {
                    request("add " + (keepsKey ? key : UUID.randomUUID()) + " " + order, 200);
                    return;
                } catch (IOException failed) {
                    if (attempt == 3) {
                        throw failed;
                    }
                }
            }
        }

        @Override
        public List<Long> read(String list) throws IOException {
            String response = request("read", 0);
            if (!response.endsWith(".")) {
                throw new EOFException("the server has died during its response");
            }
            return Stream.of(response.split("[ .]", -1))
                    .filter(word -> !word.isEmpty())
                    .map(Long::valueOf)
                    .toList();
        }
    }

    private static Trial orders(long seed, boolean isCorrect) {
        return hunt(
                        seed,
                        Program.server((self, all) -> CorrectPrograms.orders()),
                        Program.client(servers -> new Customer(isCorrect)))
                .exactlyOnce("orders");
    }

    @Test
    void aRetryNeedsTheSameIdempotencyKey() {
        assertVerdicts(CorrectProgramTrials::orders, 2, "exactly-once failed");
    }
}

package dev.orrery.maelstrom;

import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.node.Timer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * A server whose program reads and writes lines. The program runs until it waits for a message or a time. That is one event of the simulation, in
 * which no time passes; what the program sends and prints leaves it when it has stopped.
 */
abstract class ProgramServer implements Process {
    /** The client that initializes the servers. */
    static final String STARTER = "c0";

    /** The processor time after which a program that does not wait counts as an endless loop. */
    static final Duration PATIENCE = Duration.ofSeconds(5);

    /** The most that a program may write without waiting. */
    static final int MAX_WRITTEN_BYTES = 16 << 20;

    static final String ENDLESS =
            "never waits for a message or a timer; look for an infinite loop, and sleep in any polling" + " loop";

    /** The time within which a program must answer its first messages. */
    private static final long INIT_NANOS = 5_000_000_000L;

    private static final int MAX_SHOWN_CHARACTERS = 300;

    private static final Pattern CLIENT = Pattern.compile("c[1-9][0-9]{0,5}");

    /** The number of last lines that are shown when a program fails. */
    private static final int LAST_LINES = 12;

    private final Host host;
    private final Timer wake;
    private final Timer initialized;
    private final List<NodeId> peers;
    private final Requests requests;

    /** The first messages that the program has not answered yet. */
    private final ArrayDeque<Line> greeting;

    /** The requests of clients that have arrived before that. */
    private final List<String> early = new ArrayList<>();

    private final ArrayDeque<String> lastLines = new ArrayDeque<>();

    ProgramServer(Host host, Surroundings surroundings) {
        this.host = host;
        peers = surroundings.peers();
        requests = surroundings.requests();
        greeting = new ArrayDeque<>(surroundings.greeting());
        wake = host.timer("wake", this::run);
        initialized = host.timer("init-timeout", () -> {
            String type = greeting.element().kind();
            throw failure("did not respond to \"" + type + "\" within 5s; respond with \"" + type
                    + "_ok\", end the line, and flush stdout");
        });
    }

    /** Returns the clause for a program that has ended. */
    static String ended(int status) {
        return "exited with status " + status + "; a server must read messages until its input ends";
    }

    /** Adds a line to the standard input. */
    abstract void give(String line);

    /** Returns whether the program waits for a line. */
    abstract boolean awaitsInput();

    /** Runs the program until it waits for something that is not there yet. */
    abstract void run();

    final Host host() {
        return host;
    }

    @Override
    public final void start() {
        initialized.set(INIT_NANOS);
        give(greeting.element().contents());
        // Not at once: all other servers must be there, in case it sends them something.
        wake.set(0);
    }

    @Override
    public final void receive(NodeId from, Message message) {
        String line = ((Line) message).contents();
        if (!greeting.isEmpty() && CLIENT.matcher(from.name()).matches()) {
            early.add(line);
            return;
        }
        give(line);
        if (awaitsInput()) {
            run();
        }
    }

    /** Runs the program at a time of its monotonic clock; {@link Long#MAX_VALUE} for none. */
    final void runAt(long nanos) {
        if (nanos == Long.MAX_VALUE) {
            wake.cancel();
        } else {
            wake.set(Math.max(0, nanos - host.clock().monotonic()));
        }
    }

    /** Returns the exception for a program that has ended or does not keep to the protocol. */
    final ProgramException failure(String what) {
        return new ProgramException("the program on " + host.self() + " " + what
                + (lastLines.isEmpty() ? "" : "\nits last lines:\n  " + String.join("\n  ", lastLines)));
    }

    private ProgramException failure(String what, String line) {
        return failure(what + ":\n  " + shortened(line));
    }

    private static String shortened(String line) {
        return line.length() <= MAX_SHOWN_CHARACTERS ? line : line.substring(0, MAX_SHOWN_CHARACTERS) + "...";
    }

    /** Keeps a line of the standard error for the message of a failure, without making it a part of the run. */
    final void remember(String line) {
        if (lastLines.size() == LAST_LINES) {
            lastLines.remove();
        }
        lastLines.add(shortened(line));
    }

    /** Returns whether one of the last lines of the standard error has a match. */
    final boolean hasPrinted(Pattern text) {
        return lastLines.stream().anyMatch(text.asPredicate());
    }

    /** Prints a line of the standard error. */
    final void print(String line) {
        remember(line);
        host.print(line);
    }

    /** Sends a line of the standard output. */
    final void send(String text) {
        if (text.isBlank()) {
            return;
        }
        JsonNode line;
        try {
            line = Line.parse(text);
        } catch (ProgramException wrong) {
            throw failure(String.valueOf(wrong.getMessage()), text);
        }
        String to = line.get("dest").asString();
        JsonNode body = line.get("body");
        String type = body.path("type").asString("?");
        if (to.equals(STARTER)) {
            greeted(type, text);
            return;
        }
        String objection = CLIENT.matcher(to).matches() ? requests.objection(to, body) : null;
        if (objection != null) {
            throw failure(objection, text);
        }
        try {
            host.send(node(to), new Line(type, text));
        } catch (IllegalArgumentException unknown) {
            throw failure(
                    "wrote a message to \"" + to + "\", which does not exist; \"dest\" must be a client or one of "
                            + shortened(peers.stream().map(NodeId::name).collect(Collectors.joining(", "))),
                    text);
        }
    }

    /** Handles the answer to one of the first messages. A program may handle its input in any order, so it gets the next only now. */
    private void greeted(String type, String text) {
        Line asked = greeting.poll();
        if (asked == null) {
            return;
        }
        if (!type.equals(asked.kind() + "_ok")) {
            throw failure(
                    "responded to \"" + asked.kind() + "\" with \"" + type + "\"; the type must be \"" + asked.kind()
                            + "_ok\"",
                    text);
        }
        if (greeting.isEmpty()) {
            initialized.cancel();
            early.forEach(this::give);
            early.clear();
        } else {
            give(greeting.element().contents());
        }
    }

    /** Returns a node by its name; an unknown name gets an invalid index. A server may answer a client that only another server has heard from. */
    private NodeId node(String name) {
        return peers.stream()
                .filter(peer -> peer.name().equals(name))
                .findFirst()
                .orElseGet(() -> new NodeId(
                        CLIENT.matcher(name).matches()
                                ? peers.size() + Integer.parseInt(name.substring(1)) - 1
                                : Integer.MAX_VALUE,
                        name));
    }
}

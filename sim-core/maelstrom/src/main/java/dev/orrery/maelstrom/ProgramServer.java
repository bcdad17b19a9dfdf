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
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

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

    /** Real processes never start at the same instant, and some programs seed their random numbers from the clock. */
    private static final long MAX_START_NANOS = 20_000_000;

    /** The longest time until a program reads a new message. Unlike a random latency, this keeps messages in order, as Maelstrom does. */
    private static final long MAX_READ_NANOS = 200_000;

    /** More than a real process could handle. Computation takes no time here, so nothing else would slow a message storm down. */
    private static final int MAX_MESSAGES_PER_SECOND = 50_000;

    private static final int MAX_SHOWN_CHARACTERS = 300;

    private static final Pattern CLIENT = Pattern.compile("c[1-9][0-9]{0,5}");

    /** The number of last lines that are shown when a program fails. */
    private static final int LAST_LINES = 12;

    private final Host host;
    private final Timer wake;
    private final Timer read;
    private boolean isAboutToRead;
    private boolean isCrashing;
    private long countedSecond;
    private int messagesThisSecond;
    private final Timer initialized;
    private final List<NodeId> peers;
    private final Surroundings surroundings;

    /** The first messages that the program has not answered yet. */
    private final ArrayDeque<Line> greeting;

    /** The requests of clients that have arrived before that. */
    private final List<Line> early = new ArrayList<>();

    private final ArrayDeque<String> lastLines = new ArrayDeque<>();

    ProgramServer(Host host, Surroundings surroundings) {
        this.host = host;
        peers = surroundings.peers;
        this.surroundings = surroundings;
        greeting = new ArrayDeque<>(surroundings.greeting(host.self()));
        wake = host.timer("wake", this::run);
        read = host.timer("read", this::read);
        initialized = host.timer("init-timeout", () -> {
            String type = greeting.element().kind();
            throw failure("did not respond to \"" + type + "\" within 5s; respond with \"" + type
                    + "_ok\" and \"in_reply_to\", end the line, and flush stdout");
        });
    }

    /** Returns the clause for a program that has ended. */
    static String ended(int status) {
        return "exited with status " + status
                + (status == 0 ? "; a server must read messages until its input ends" : "");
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
        surroundings.starting.add(host.self());
        deliver(greeting.element());
        wake.set(host.random().below(MAX_START_NANOS));
    }

    private void deliver(Line line) {
        give(surroundings.numbered(line));
    }

    @Override
    public void dispose() {
        surroundings.starting.remove(host.self());
    }

    @Override
    public void receive(NodeId from, Message message) {
        Line line = (Line) message;
        if (surroundings.isServer(from)) {
            count(line);
        }
        if (!greeting.isEmpty() && CLIENT.matcher(from.name()).matches()) {
            early.add(line);
            return;
        }
        deliver(line);
        if (!isAboutToRead) {
            isAboutToRead = true;
            read.set(host.random().below(MAX_READ_NANOS));
        }
    }

    private void count(Line line) {
        long second = host.clock().monotonic() / 1_000_000_000;
        messagesThisSecond = second == countedSecond ? messagesThisSecond + 1 : 1;
        countedSecond = second;
        if (messagesThisSecond > MAX_MESSAGES_PER_SECOND) {
            throw failure(
                    "received more than " + MAX_MESSAGES_PER_SECOND
                            + " messages from servers in one second; look for a message that is forwarded forever, such as",
                    line.contents());
        }
    }

    private void read() {
        isAboutToRead = false;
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
        // Go prints the cause of a crash first, and then the stacks of all goroutines.
        if (line.startsWith("panic: ") || line.startsWith("fatal error: ")) {
            lastLines.clear();
            isCrashing = true;
        }
        if (lastLines.size() == LAST_LINES) {
            if (isCrashing) {
                return;
            }
            lastLines.remove();
        }
        lastLines.add(shortened(line).replace("\t", "    "));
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
        String from = line.get("src").asString();
        String to = line.get("dest").asString();
        JsonNode body = line.get("body");
        // A proxy may keep the client as the source.
        if (!from.equals(STARTER) && node(from).index() == Integer.MAX_VALUE) {
            throw failure(
                    "wrote a message from \"" + shortened(from)
                            + "\", which does not exist; \"src\" must be the \"node_id\" from \"init\"",
                    text);
        }
        if (to.equals(STARTER)) {
            greeted(body, text);
            return;
        }
        if (CLIENT.matcher(to).matches()) {
            if (!surroundings.requests.isResponse(to, body)) {
                ignore(to, text);
                return;
            }
            requireValid(surroundings.requests.problem(to, body), text);
        }
        try {
            // The receiver gets a new ID.
            boolean hasId = ((ObjectNode) line).remove("id") != null;
            host.send(node(to), new Line(Line.type(body), hasId ? JsonTrees.write(line) : text.strip()));
        } catch (IllegalArgumentException unknown) {
            throw failure(
                    "wrote a message to \"" + to + "\", which does not exist; \"dest\" must be a client or one of "
                            + shortened(peers.stream().map(NodeId::name).collect(Collectors.joining(", "))),
                    text);
        }
    }

    private void ignore(String client, String text) {
        print("orrery: " + client + " ignores a message whose \"in_reply_to\" is not the \"msg_id\" of a request: "
                + text);
    }

    private void requireValid(@Nullable String problem, String text) {
        if (problem != null) {
            throw failure(problem, text);
        }
    }

    /** Handles the response to one of the first messages. A program may handle its input in any order, so it gets the next message only now. */
    private void greeted(JsonNode body, String text) {
        if (greeting.isEmpty()) {
            return;
        }
        JsonNode asked = greeting.element().body();
        if (Line.inReplyTo(body) != asked.path("msg_id").asLong()) {
            ignore(STARTER, text);
            return;
        }
        requireValid(Responses.problem(asked, body, Responses.Result.MESSAGES), text);
        greeting.remove();
        if (greeting.isEmpty()) {
            initialized.cancel();
            surroundings.starting.remove(host.self());
            early.forEach(this::deliver);
            early.clear();
        } else {
            deliver(greeting.element());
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

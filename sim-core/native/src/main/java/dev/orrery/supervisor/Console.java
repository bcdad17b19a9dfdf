package dev.orrery.supervisor;

import dev.orrery.sim.node.Host;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** A program's standard output and standard error. Each line becomes an event of its node. */
final class Console {
    private static final int MAX_LINE_BYTES = 1 << 14;
    private static final int MAX_LAST_LINES = 5;
    private static final int MAX_QUOTED_LENGTH = 300;

    private final Host host;
    private final Map<String, String> roles;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final Deque<String> last = new ArrayDeque<>();

    Consumer<String> listener = text -> {};

    /** Changes a line before it is logged, traced or quoted. Readiness and roles depend on the original line. */
    UnaryOperator<String> filter = text -> text;

    /** Creates a console that also reports a role, if a line contains its key. */
    Console(Host host, Map<String, String> roles) {
        this.host = host;
        this.roles = roles;
    }

    void write(byte[] bytes) {
        for (byte each : bytes) {
            if (each != '\n') {
                line.write(each);
            }
            if (each == '\n' || line.size() == MAX_LINE_BYTES) {
                finish();
            }
        }
    }

    /** Ends the current line. */
    void finish() {
        String text = line.toString(StandardCharsets.UTF_8).stripTrailing().replace("\t", "    ");
        line.reset();
        if (!text.isEmpty()) {
            print(text);
        }
    }

    void print(String text) {
        String shown = filter.apply(text);
        host.print(shown);
        listener.accept(text);
        roles.entrySet().stream()
                .filter(role -> text.contains(role.getKey()))
                .max(Comparator.comparingInt(role -> role.getKey().length()))
                .ifPresent(role -> host.role(role.getValue()));
        String quoted = shown.strip();
        last.add(quoted.length() > MAX_QUOTED_LENGTH ? quoted.substring(0, MAX_QUOTED_LENGTH) + "…" : quoted);
        if (last.size() > MAX_LAST_LINES) {
            last.remove();
        }
    }

    /** Returns the last lines, for the end of a message. */
    String lastLines() {
        return last.isEmpty() ? "" : "; its last lines: \"" + String.join("\", \"", last) + "\"";
    }
}

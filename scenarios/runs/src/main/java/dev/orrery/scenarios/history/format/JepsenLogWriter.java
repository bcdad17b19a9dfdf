package dev.orrery.scenarios.history.format;

import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import dev.orrery.sim.history.file.LogReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Writes the history of a register as Jepsen's log, with the lines that Porcupine's reader understands. That reader
 * ignores all other lines and checks the rest, so a history that needs other lines is refused: other operations,
 * several keys, or a {@code cas} from or to null. Values are numbered unless all are integers of at least 0. Failed
 * operations are left out.
 */
final class JepsenLogWriter {
    private static final String LINE = "INFO  jepsen.util - ";

    private final Appendable out;
    private final ValueNumbering numbers;

    private JepsenLogWriter(Appendable out, ValueNumbering numbers) {
        this.out = out;
        this.numbers = numbers;
    }

    static void write(History history, Appendable out) throws IOException, UnwritableHistoryException {
        List<Object> values = new ArrayList<>();
        for (Operation operation : history.operations()) {
            if (operation.outcome() != Outcome.FAIL) {
                values.addAll(values(operation));
            }
        }
        new JepsenLogWriter(out, ValueNumbering.of(values, 0, Long.MAX_VALUE)).write(history);
    }

    /** Returns the values that an operation reads or writes. */
    private static List<Object> values(Operation operation) throws UnwritableHistoryException {
        if (operation.key() != null) {
            throw new UnwritableHistoryException(
                    operation, "has a key, which jepsen-log cannot express; select one key with --key");
        }
        return switch (operation.f()) {
            case "read" -> operation.output() == null ? List.of() : List.of(operation.output());
            case "write" -> {
                if (operation.input() == null) {
                    throw new UnwritableHistoryException(operation, "writes null, which jepsen-log cannot express");
                }
                yield List.of(operation.input());
            }
            case "cas" -> {
                if (!(operation.input() instanceof CompareAndSet change)
                        || change.from() == null
                        || change.to() == null) {
                    throw new UnwritableHistoryException(
                            operation, "has null as a value, which jepsen-log cannot express");
                }
                yield List.of(change.from(), change.to());
            }
            default ->
                throw new UnwritableHistoryException(
                        operation, "is not a read, write or cas, the only operations of jepsen-log");
        };
    }

    private void write(History history) throws IOException {
        List<History.Event> events = history.events();
        int written = 0;
        for (History.Fault fault : history.faults()) {
            write(history, events.subList(written, fault.eventsBefore()));
            written = fault.eventsBefore();
            out.append(LINE + ":nemesis\t:info\t:" + fault.f() + "\t" + oneLine(fault.what()) + "\n");
        }
        write(history, events.subList(written, events.size()));
    }

    private void write(History history, List<History.Event> events) throws IOException {
        for (History.Event event : events) {
            if (event.operation().outcome() != Outcome.FAIL) {
                write(event.operation(), event.invocation());
                long place = history.placeOf(event.operation().index());
                out.append(event.invocation() && place != History.NOWHERE ? LogReader.PLACE + place + "\n" : "");
            }
        }
    }

    private void write(Operation operation, boolean invocation) throws IOException {
        boolean unknown = !invocation && operation.outcome() != Outcome.OK;
        boolean refused = !invocation && operation.f().equals("cas") && Boolean.FALSE.equals(operation.output());
        String type = refused ? "fail" : unknown ? "info" : invocation ? "invoke" : "ok";
        out.append(LINE).append(Integer.toString(operation.process()));
        out.append("\t:").append(type).append("\t:").append(operation.f()).append('\t');
        out.append(value(operation, invocation));
        if (unknown && operation.error() != null) {
            out.append('\t').append(oneLine(operation.error()));
        }
        out.append('\n');
    }

    private String value(Operation operation, boolean invocation) {
        if (operation.input() instanceof CompareAndSet change) {
            return "[" + numbers.of(change.from()) + " " + numbers.of(change.to()) + "]";
        }
        Object value = operation.f().equals("read") ? (invocation ? null : operation.output()) : operation.input();
        return value == null ? "nil" : Long.toString(numbers.of(value));
    }

    private static String oneLine(@Nullable String text) {
        return Objects.requireNonNullElse(text, "").replaceAll("\\s+", " ");
    }
}

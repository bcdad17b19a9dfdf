package dev.orrery.scenarios.export;

import dev.orrery.algorithms.transaction.lock.TransactionId;
import dev.orrery.algorithms.transaction.specification.CommitRecorder;
import dev.orrery.algorithms.transaction.specification.CommitStep;
import dev.orrery.algorithms.transaction.specification.CommitStep.KeyContents;
import dev.orrery.sim.Observer;
import dev.orrery.sim.time.Durations;
import java.io.IOException;
import java.io.Writer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The steps of the transactions of a run. States and actions are those of the published specification of transaction commit. */
final class TransactionTrace implements TlaTrace {
    private static final String TERMS = """
            \\* Actions and states are those of TCommit.tla and TwoPhase.tla (Lamport). Transactions are numbered in the
            \\* order of their start times, timestamps in their order, values in the order of their appearance; 0 is none.
            EXTENDS Integers, Sequences

            RM == {%s}

            """;

    private final CommitRecorder recorder = new CommitRecorder();
    private final Map<TransactionId, Integer> transactions = new TreeMap<>();
    private final Map<Long, Integer> timestamps = new TreeMap<>();
    private final Map<Object, Integer> values = new LinkedHashMap<>();

    @Override
    public Observer recorder() {
        return recorder;
    }

    @Override
    public boolean isRecorded() {
        return !recorder.managers().isEmpty();
    }

    @Override
    public void write(ExportedRun run, Writer out) throws IOException {
        List<CommitStep> steps = recorder.steps();
        timestamps.put(0L, 0);
        for (CommitStep step : steps) {
            transactions.put(step.transaction(), 0);
            step.keys().forEach(contents -> timestamps.put(contents.timestamp(), 0));
        }
        number(transactions, 1);
        number(timestamps, 0);
        out.write(TlaText.head("TransactionTrace", "Transactions of a run", run, steps.size()));
        out.write(TERMS.replace("%s", TlaText.strings(recorder.managers())));
        TlaText.writeSequence("Transactions", List.copyOf(transactions.keySet()), this::text, out);
        out.write("\n");
        TlaText.writeSequence("Trace", steps, this::text, out);
        out.write(TlaText.END);
    }

    /** Replaces the values of a map by consecutive numbers in the order of its keys. TLC has no numbers of 64 bits. */
    private static <K> void number(Map<K, Integer> map, int first) {
        int next = first;
        for (Map.Entry<K, Integer> entry : map.entrySet()) {
            entry.setValue(next++);
        }
    }

    private String text(TransactionId id) {
        return "[id |-> " + TlaText.string(id.toString()) + ", start |-> \"" + Durations.format(id.age())
                + "\", participants |-> {" + TlaText.strings(recorder.participants(id)) + "}]";
    }

    private String text(CommitStep step) {
        return "[action |-> \"" + step.action().text() + "\", node |-> "
                + TlaText.string(step.node()) + ", transaction |-> " + number(step.transaction())
                + ", state |-> \"" + step.state().text() + "\", keys |-> <<"
                + step.keys().stream().map(this::text).collect(Collectors.joining(", ")) + ">>, time |-> \""
                + Durations.format(step.at()) + "\"]";
    }

    private String text(KeyContents contents) {
        return "[key |-> " + TlaText.string(String.valueOf(contents.key())) + ", lock |-> " + number(contents.lock())
                + ", intent |-> " + value(contents.intent()) + ", value |-> " + value(contents.value())
                + ", timestamp |-> " + timestamps.get(contents.timestamp()) + "]";
    }

    private int number(@Nullable TransactionId transaction) {
        return transaction == null ? 0 : transactions.getOrDefault(transaction, 0);
    }

    /** Returns the number of a value; a specification only compares them. */
    private int value(@Nullable Object value) {
        return value == null ? 0 : values.computeIfAbsent(value, next -> values.size() + 1);
    }
}

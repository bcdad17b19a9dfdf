package dev.orrery.algorithms.file.check;

import dev.orrery.algorithms.file.tree.Contents;
import dev.orrery.algorithms.file.tree.FilePath;
import dev.orrery.algorithms.file.tree.FilesModel;
import dev.orrery.algorithms.file.tree.Part;
import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Keyword;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A check that confirmed data lasts: once a client has synced or closed a file, every later read finds what that client had written. Only this is
 * judged: no unconfirmed data, and no bytes that another operation may have changed since. So the check needs no legal order of all operations.
 */
public final class ConfirmedData implements HistoryCheck {
    /** Stands for data that may be anything. */
    private static final Object UNKNOWN = new Object();

    /** More bytes than any file has: a file that ends with so much unknown data may end anywhere in it. */
    private static final long ENDLESS = 1L << 60;

    private final String name;
    private final String confirmation;

    /**
     * @param name the name of the check
     * @param confirmation the operation that confirms data: {@code fsync} or {@code close}
     */
    public ConfirmedData(String name, String confirmation) {
        this.name = name;
        this.confirmation = confirmation;
    }

    /** The contents of a file, as far as they are certain. */
    private static final class Known {
        private final String path;
        /** The operation that has opened the file, or confirmed its contents. */
        private final Operation since;

        private Contents contents;
        /** Whether the path may belong to another file now, or to none. */
        private boolean mayHaveMoved;

        Known(String path, Operation since, Contents contents) {
            this.path = path;
            this.since = since;
            this.contents = contents;
        }

        /** Forgets some bytes, which another operation may have changed, and the length if it may have changed that, too. */
        void forget(long offset, long bytes) {
            if (offset + bytes <= contents.length()) {
                contents = contents.write(offset, UNKNOWN, bytes);
            } else {
                Contents rest = contents.truncate(Math.min(offset, contents.length()));
                contents = rest.length() < ENDLESS ? rest.append(UNKNOWN, ENDLESS) : rest;
            }
        }

        /** Forgets what a change of the same file may have done. */
        void forget(Operation change) {
            switch (change.f()) {
                case "pwrite" -> forget(number(change, 1), size(change));
                case "truncate" -> forget(number(change, 1), ENDLESS);
                case "append" -> forget(ENDLESS, ENDLESS);
                case "open" -> forget(0, ENDLESS);
                default -> {
                    mayHaveMoved = true;
                    forget(0, ENDLESS);
                }
            }
        }
    }

    /** The files of one tree. */
    private static final class Tree {
        /** By descriptor. */
        private final Map<@Nullable Object, Known> open = new LinkedHashMap<>();
        /** By path. */
        private final Map<String, Known> confirmed = new LinkedHashMap<>();
        /** By index of a pending open or read: the contents that it must find. */
        private final Map<Integer, Known> before = new LinkedHashMap<>();
        /** The changes that may still take effect. */
        private final Map<Integer, Operation> pending = new LinkedHashMap<>();

        void change(Operation operation) {
            pending.put(operation.index(), operation);
            forget(operation);
        }

        /** Forgets what a change may have done, except to the file as its own writer sees it. */
        void forget(Operation change) {
            Known writer = open.get(argument(change, 0));
            Predicate<Known> mayConcern = mayConcern(change);
            for (Map<?, Known> files : List.of(open, confirmed, before)) {
                for (Known known : files.values()) {
                    if (known != writer && mayConcern.test(known)) {
                        known.forget(change);
                    }
                }
            }
        }

        /** Returns a test for the files that a change may concern: all, if the path of its descriptor is not known. */
        private Predicate<Known> mayConcern(Operation change) {
            Known writer = open.get(argument(change, 0));
            if (writer != null && !writer.mayHaveMoved) {
                return known -> known.path.equals(writer.path);
            }
            if (!(argument(change, 0) instanceof String path)) {
                return known -> true;
            }
            String from = plain(path) + "/";
            String to = change.f().equals("rename") ? plain(String.valueOf(argument(change, 1))) + "/" : from;
            return known -> (known.path + "/").startsWith(from) || (known.path + "/").startsWith(to);
        }

        /** Records the contents that an open or a read must find. */
        void addBefore(Operation operation, String path) {
            Known last = confirmed.get(path);
            before.put(
                    operation.index(),
                    withoutPending(
                            last == null
                                    ? new Known(path, operation, Contents.EMPTY.append(UNKNOWN, ENDLESS))
                                    : new Known(path, last.since, last.contents)));
        }

        /** Forgets what pending changes may do to a file. */
        private Known withoutPending(Known known) {
            pending.values().stream()
                    .filter(change -> mayConcern(change).test(known))
                    .forEach(known::forget);
            return known;
        }

        void confirm(Known file, Operation by) {
            confirmed.put(file.path, withoutPending(new Known(file.path, by, file.contents)));
        }
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public CheckResult check(History history) {
        Map<@Nullable Object, Tree> trees = new LinkedHashMap<>();
        long confirmations = 0;
        long reads = 0;
        for (History.Event event : history.events()) {
            Operation operation = event.operation();
            Tree tree = trees.computeIfAbsent(operation.key(), key -> new Tree());
            if (event.invocation()) {
                invoked(tree, operation);
            } else if (operation.outcome() == Outcome.OK) {
                Known expected = tree.before.remove(operation.index());
                if (expected != null && expected.since.index() != operation.index() && showsBytes(operation)) {
                    reads++;
                    CheckResult difference = difference(operation, expected);
                    if (difference != null) {
                        return difference;
                    }
                }
                confirmations += completed(tree, operation, expected) ? 1 : 0;
            }
        }
        return CheckResult.pass(
                        name,
                        Counted.of(confirmations, "acknowledged " + confirmation) + ", "
                                + Counted.of(reads, "later read") + " of that data")
                .notExercisedIf(confirmations == 0, "no " + confirmation + " of a known path was acknowledged")
                .notExercisedIf(reads == 0, "no file was read after its " + confirmation);
    }

    private static void invoked(Tree tree, Operation operation) {
        boolean hasEffect = operation.outcome() != Outcome.FAIL && !wasRefused(operation);
        switch (operation.f()) {
            case "open", "pread", "read" -> {
                if (argument(operation, 0) instanceof String path) {
                    tree.addBefore(operation, plain(path));
                }
                if (hasEffect && FilesModel.opensEmpty(operation)) {
                    tree.change(operation);
                }
            }
            case "pwrite", "truncate", "append", "rename", "unlink" -> {
                if (hasEffect) {
                    tree.change(operation);
                }
            }
            default -> {}
        }
    }

    /**
     * Learns from an answer.
     *
     * @param before the contents that an open must find
     * @return whether it confirms data
     */
    private boolean completed(Tree tree, Operation operation, @Nullable Known before) {
        if (tree.pending.remove(operation.index()) != null) {
            tree.forget(operation);
        }
        Object target = argument(operation, 0);
        Known file = tree.open.get(target);
        switch (operation.f()) {
            case "open" -> {
                if (before != null && !wasRefused(operation)) {
                    before.contents = FilesModel.opensEmpty(operation) ? Contents.EMPTY : before.contents;
                    tree.open.put(operation.output(), before);
                }
            }
            case "pwrite" -> {
                if (file != null) {
                    file.contents = file.contents.write(number(operation, 1), argument(operation, 2), size(operation));
                }
            }
            case "truncate" -> {
                if (file != null) {
                    file.contents = file.contents.truncate(number(operation, 1));
                }
            }
            case "append" -> {
                if (file != null) {
                    file.forget(operation);
                }
            }
            case "fsync", "close" -> {
                if (wasRefused(operation) || operation.f().equals("close")) {
                    tree.open.remove(target);
                }
                boolean isConfirmed = operation.f().equals(confirmation) && !wasRefused(operation);
                if (file != null && isConfirmed && !file.mayHaveMoved) {
                    tree.confirm(file, operation);
                    return true;
                }
            }
            default -> {}
        }
        return false;
    }

    /** Returns whether an operation has read bytes, or found none; a read of a whole file may also be answered with a list of pieces. */
    private static boolean showsBytes(Operation operation) {
        return operation.f().equals("pread")
                || (operation.f().equals("read")
                        && (operation.output() instanceof String || operation.output() instanceof Keyword));
    }

    private static boolean wasRefused(Operation operation) {
        return operation.outcome() == Outcome.OK && operation.output() instanceof Keyword;
    }

    private static @Nullable Object argument(Operation operation, int index) {
        return !(operation.input() instanceof List<?> parts)
                ? operation.input()
                : parts.size() > index ? parts.get(index) : null;
    }

    private static long number(Operation operation, int index) {
        return argument(operation, index) instanceof Long number ? number : 0;
    }

    private static long size(Operation write) {
        return argument(write, 3) instanceof Long bytes
                ? bytes
                : argument(write, 2) instanceof String text ? text.length() : 1;
    }

    /** Returns the path without {@code .}, {@code ..} and needless slashes. */
    private static String plain(String text) {
        FilePath path = FilePath.of(text);
        List<String> names = new ArrayList<>();
        List<String> all = new ArrayList<>(path.directories());
        all.add(path.last());
        for (String each : all) {
            if (each.equals("..")) {
                names = names.subList(0, Math.max(0, names.size() - 1));
            } else if (!each.isEmpty() && !each.equals(".")) {
                names.add(each);
            }
        }
        return "/" + String.join("/", names);
    }

    /** Describes the first confirmed bytes that a read did not find; null if it found all. */
    private @Nullable CheckResult difference(Operation read, Known expected) {
        if (read.output() instanceof Keyword error) {
            boolean isMissing = expected.contents.length() == 0
                    || expected.contents.range(0, ENDLESS).stream().anyMatch(part -> part.piece() != UNKNOWN);
            return isMissing
                    ? violation("lost-file", read, expected, "failed with " + error, "The file existed")
                    : null;
        }
        Contents found = contents(read.output());
        long offset = number(read, 1);
        long at = 0;
        long bytes = read.f().equals("read") ? ENDLESS : number(read, 2);
        for (Part part : expected.contents.range(offset, offset + bytes)) {
            List<Part> there = found.range(at, at + part.bytes());
            if (part.piece() != UNKNOWN && !isSame(part, there)) {
                return violation(
                        there.isEmpty() ? "truncated-file" : "changed-data",
                        read,
                        expected,
                        "found " + text(there) + " at byte " + (offset + at),
                        "There was " + text(List.of(part)));
            }
            at += part.bytes();
        }
        return found.length() <= at
                ? null
                : violation(
                        "extended-file",
                        read,
                        expected,
                        "found " + text(found.range(at, found.length())) + " at byte " + (offset + at),
                        "This was the end of the file");
    }

    private static Contents contents(@Nullable Object answer) {
        if (answer instanceof String text) {
            return Contents.EMPTY.append(text, text.length());
        }
        List<Part> parts = new ArrayList<>();
        for (Object each : answer instanceof List<?> list ? list : List.of()) {
            if (each instanceof List<?> values
                    && values.size() == 3
                    && values.get(1) instanceof Long from
                    && values.get(2) instanceof Long bytes) {
                parts.add(new Part(values.get(0), from, bytes));
            }
        }
        return Contents.of(parts);
    }

    private static boolean isSame(Part expected, List<Part> found) {
        boolean isText = found.stream().anyMatch(part -> part.piece() instanceof String);
        return found.equals(List.of(expected))
                || (isText && Objects.equals(Contents.text(found), Contents.text(List.of(expected))));
    }

    private static String text(List<Part> parts) {
        return parts.isEmpty()
                ? "the end of the file"
                : parts.stream().allMatch(part -> part.piece() == null) ? "a hole" : Contents.describe(parts);
    }

    private CheckResult violation(String kind, Operation read, Known expected, String found, String before) {
        Operation by = expected.since;
        return CheckResult.fail(
                        name,
                        read.f() + " #" + read.index() + " by " + read.client() + " " + found + ". " + before + " in "
                                + expected.path + " when " + by.client()
                                + (by.f().equals("close") ? " closed" : " synced")
                                + " it (" + by.f() + " #" + by.index() + "), and no operation has changed it since.",
                        List.of(read.index(), by.index()))
                .ofKind(kind);
    }
}

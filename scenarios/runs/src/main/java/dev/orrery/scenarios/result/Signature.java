package dev.orrery.scenarios.result;

import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.result.RunResult.SystemFacts;
import dev.orrery.scenarios.result.RunResult.Threshold;
import dev.orrery.sim.check.ViolationKind;
import dev.orrery.sim.check.certificate.Explanation;
import dev.orrery.sim.service.ServiceHost;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The signature by which failures are grouped and shrunk: the failed check and the kind of its violation, without nodes and times.
 *
 * <p>A bundled check names its {@link ViolationKind}. For your own checks and for program output, the shape of the message is used instead.
 * For example, <em>n1 has a balance of -5</em> and <em>n3 has a balance of -20</em> have one signature.
 *
 * @param check the name of the failed check or threshold, or {@value #CRASH}
 * @param shape the kind of the violation, or else the message as reduced by {@link MessageShape}
 */
public record Signature(String check, String shape) implements Comparable<Signature> {
    /** The name in place of a check if an exception ended a run without a verdict. */
    public static final String CRASH = "crash";

    private static final String NOT = "not ";

    /** Returns the signature of a failed run, which is the first of {@link #all}; empty if nothing failed. */
    public static Optional<Signature> of(RunResult result) {
        return all(result).findFirst();
    }

    /** Returns the failed checks in the order of their events, then the missed thresholds, and last the expected failure. */
    public static Stream<Signature> all(RunResult result) {
        Stream<Signature> checks = result.checks().stream()
                .filter(check -> check.verdict() == Verdict.FAIL)
                .sorted(Comparator.comparingLong(Signature::event))
                .map(check -> of(check, result.system()));
        Stream<Signature> thresholds = result.thresholds().stream()
                .filter(threshold -> threshold.verdict() == Verdict.FAIL)
                .map(threshold -> new Signature(threshold.name(), NOT + threshold.limit()));
        return Stream.concat(checks, thresholds)
                .sorted(Comparator.comparing(
                        each -> each.check.equals(result.outcome().expect())));
    }

    /** Returns whether a run failed the check or missed the threshold with this name. */
    public static boolean fails(RunResult result, String name) {
        return Breach.in(result).stream().anyMatch(breach -> breach.name().equals(name));
    }

    /** Returns the signature of an exception that ended a run: its class and the method that threw it. */
    public static Signature of(Throwable thrown) {
        return new Signature(CRASH, MessageShape.of(thrown));
    }

    /** Returns the thresholds that a run missed besides this failure. */
    public List<Threshold> otherMisses(RunResult result) {
        return result.thresholds().stream()
                .filter(threshold -> threshold.verdict() == Verdict.FAIL
                        && !equals(new Signature(threshold.name(), NOT + threshold.limit())))
                .toList();
    }

    /** Returns whether two runs have the same failure. The JVM may omit the stack trace of an exception that it has thrown often. */
    public boolean matches(Signature other) {
        return equals(other)
                || (check.equals(other.check)
                        && shape.startsWith("java.lang.")
                        && (shape.startsWith(other.shape + " in ") || other.shape.startsWith(shape + " in ")));
    }

    /** Returns whether an exception ended the run. Its cause need not occur again. */
    public boolean isCrash() {
        return check.equals(CRASH);
    }

    /** Returns the signature of one check's verdict, which may also be inconclusive. */
    public static Signature of(CheckVerdict check, SystemFacts system) {
        ViolationKind kind = check.kind();
        if (kind != null) {
            return new Signature(
                    check.name(),
                    kind.reason().isEmpty()
                            ? kind.name()
                            : kind.name() + ": " + MessageShape.of(kind.reason(), names(system)));
        } else if (check.certificate() instanceof Explanation violation) {
            // A stored result has no kind, but its certificate has the anomaly.
            return new Signature(check.name(), violation.anomaly().code());
        }
        return new Signature(
                check.name(),
                system.name().equals(SystemFacts.TESTED_BY_COMMANDS) && StandingCheck.named(check.name()) != null
                        ? shapeOfOutput(check.message(), system.nodes())
                        : MessageShape.of(check.message(), names(system)));
    }

    /** Returns the shape of a message that ends with a program's output. Collections and IDs in it differ between runs, so they are removed. */
    public static String shapeOfOutput(String message, List<String> nodes) {
        String plain = message.replaceFirst("\\A(.*?[ =(])(\\[(?!Errno|ERR_)|\\{).*", "$1[]")
                .replaceAll("(?=[\\w-]{0,40}\\d)\\b\\p{XDigit}[\\p{XDigit}-]{5,}\\b", "0")
                .replace("n't ", "n’t ");
        // A script's command is the same in each run, so all of it counts.
        String command = message.lines()
                .skip(1)
                .limit(1)
                .filter(line -> ("orrery: " + line).startsWith(ServiceHost.FAILED_COMMAND))
                .map(line -> "; " + line)
                .findFirst()
                .orElse("");
        return MessageShape.of(plain, nodes) + command;
    }

    private static List<String> names(SystemFacts system) {
        List<String> names = new ArrayList<>(system.nodes());
        names.addAll(system.clients());
        return names;
    }

    private static long event(CheckVerdict check) {
        return check.event() == null ? Long.MAX_VALUE : check.event();
    }

    /** Returns the shape for readers: {@code misses the limit < 100ms}. Saved cases have the shape {@code not < 100ms}. */
    public String words() {
        return shape.matches(NOT + "[<>=].*") ? "misses the limit " + shape.substring(NOT.length()) : shape;
    }

    /** Compares by check, then by shape. */
    @Override
    public int compareTo(Signature other) {
        int byCheck = check.compareTo(other.check);
        return byCheck != 0 ? byCheck : shape.compareTo(other.shape);
    }

    /** Returns the signature as a text: {@code leader-completeness: leader-without-entry}, or only the check if it has one kind. */
    @Override
    public String toString() {
        return shape.equals(check) ? check : check + ": " + words();
    }
}

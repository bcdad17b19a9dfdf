package dev.orrery.sim.workload.control;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A check of what clients see of the plans. */
final class PlanCheck implements HistoryCheck {
    private final String name;
    private final Rule rule;
    private final Predicate<List<Operation>> applies;
    private final String notExercised;

    /** A rule about the answered reads of one client, in their order. */
    interface Rule {
        /** Returns what is wrong with the latest read; null if nothing is. */
        @Nullable
        Violation broken(History history, List<Operation> reads);
    }

    /** A violation, with the operations that explain it. */
    record Violation(String message, List<Integer> operations) {
        static Violation of(String message, @Nullable Operation... involved) {
            List<Integer> operations = new ArrayList<>();
            for (Operation operation : involved) {
                if (operation != null) {
                    operations.add(operation.index());
                }
            }
            return new Violation(message, operations);
        }
    }

    private PlanCheck(String name, Predicate<List<Operation>> applies, Rule rule, String notExercised) {
        this.name = name;
        this.applies = applies;
        this.rule = rule;
        this.notExercised = notExercised;
    }

    /** Creates the check that clients find the plan that is in force. */
    static PlanCheck exists() {
        return new PlanCheck(
                "plan-exists",
                PlanCheck::looksUpPlanInForce,
                PlanCheck::missing,
                "no client looked up a plan while it was active");
    }

    /** Creates the check that no client sees an older plan after a newer one. */
    static PlanCheck neverOlder() {
        return new PlanCheck(
                "plan-never-older",
                PlanCheck::hasSeenPlanBefore,
                PlanCheck::older,
                "no client read the active plan twice");
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public CheckResult check(History history) {
        Map<String, List<Operation>> byClient = new LinkedHashMap<>();
        long looks = 0;
        boolean wasApplied = false;
        for (Operation operation : history.operations()) {
            if (operation.outcome() != Outcome.OK || !operation.f().equals("read")) {
                continue;
            }
            List<Operation> reads = byClient.computeIfAbsent(operation.client(), first -> new ArrayList<>());
            reads.add(operation);
            looks++;
            if (!applies.test(reads)) {
                continue;
            }
            wasApplied = true;
            Violation broken = rule.broken(history, reads);
            if (broken != null) {
                return CheckResult.fail(name, broken.message(), broken.operations())
                        .ofKind(name);
            }
        }
        return looks == 0
                ? CheckResult.inconclusive(name, "no client looked up a plan")
                : CheckResult.pass(name, "clients looked up plans in " + Counted.of(looks, "read"))
                        .notExercisedIf(!wasApplied, notExercised);
    }

    /** Returns whether the read before the latest one looked up a plan that was in force before and after it. */
    private static boolean looksUpPlanInForce(List<Operation> reads) {
        int last = reads.size() - 1;
        if (last < 2 || !isCurrent(reads.get(last)) || !isCurrent(reads.get(last - 2))) {
            return false;
        }
        long inForce = plan(reads.get(last));
        return inForce >= 0
                && inForce == plan(reads.get(last - 2))
                && ControllerWorkload.plan(inForce).equals(reads.get(last - 1).key());
    }

    /** Returns whether the latest read asked for the plan in force, and an earlier one found a plan in force. */
    private static boolean hasSeenPlanBefore(List<Operation> reads) {
        int last = reads.size() - 1;
        return isCurrent(reads.get(last))
                && reads.subList(0, last).stream().anyMatch(read -> isCurrent(read) && plan(read) >= 0);
    }

    /** Finds a client that got no plan, although the same one was in force before and after. */
    private static @Nullable Violation missing(History history, List<Operation> reads) {
        Operation look = reads.get(reads.size() - 2);
        if (plan(look) >= 0) {
            return null;
        }
        long inForce = plan(reads.get(reads.size() - 1));
        Operation put = latest(history, look, operation -> puts(operation, inForce));
        Operation deleted = latest(
                history,
                look,
                operation -> operation.f().equals("delete") && Objects.equals(look.key(), operation.key()));
        return Violation.of(
                look.client() + " found nothing at " + Durations.brief(look.completedAt()) + ": " + who(put)
                        + " activated plan " + inForce + ", and " + who(deleted) + " deleted it",
                look,
                put,
                deleted);
    }

    /** Finds a client that saw an older plan in force than before. */
    private static @Nullable Violation older(History history, List<Operation> reads) {
        Operation latest = reads.get(reads.size() - 1);

        for (int before = reads.size() - 2; before >= 0; before--) {
            if (isCurrent(reads.get(before))) {
                long was = plan(reads.get(before));
                long is = plan(latest);
                Operation put = is >= was ? null : latest(history, latest, operation -> puts(operation, is));
                return is >= was
                        ? null
                        : Violation.of(
                                latest.client() + " saw plan " + is + " active at "
                                        + Durations.brief(latest.completedAt()) + ", after plan " + was + ": "
                                        + who(put) + " activated it",
                                latest,
                                reads.get(before),
                                put);
            }
        }
        return null;
    }

    private static boolean isCurrent(Operation read) {
        return ControllerWorkload.CURRENT.equals(read.key());
    }

    private static long plan(Operation read) {
        return ControllerWorkload.number(read.output());
    }

    private static boolean puts(Operation operation, long plan) {
        Object written = operation.input() instanceof CompareAndSet change ? change.to() : operation.input();
        return ControllerWorkload.CURRENT.equals(operation.key()) && Objects.equals(written, plan);
    }

    /** Returns the latest operation of a kind before another one; null if there is none. */
    private static @Nullable Operation latest(History history, Operation before, Predicate<Operation> cause) {
        for (int index = before.index() - 1; index >= 0; index--) {
            Operation operation = history.get(index);
            if (cause.test(operation)) {
                return operation;
            }
        }
        return null;
    }

    /** Returns who invoked an operation, and when. */
    private static String who(@Nullable Operation operation) {
        return operation == null
                ? "an unknown client"
                : "at " + Durations.brief(operation.invokedAt()) + ", " + operation.client();
    }
}

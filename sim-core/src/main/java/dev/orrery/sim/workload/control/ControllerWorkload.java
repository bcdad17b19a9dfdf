package dev.orrery.sim.workload.control;

import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.workload.Workload;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The programs of the clients. Each repeats an operation until it is answered. What belongs together follows at once; between a controller's look
 * at the plans and its write there is a pause of the load, in which it works.
 */
final class ControllerWorkload implements Workload {
    /** The key of the newest plan's number. */
    static final String NEWEST = "newest";
    /** The key of the number of the plan in force. */
    static final String CURRENT = "current";

    private static final String PLAN = "plan-";

    private final List<Program> programs = new ArrayList<>();
    private final long keep;
    private final boolean compares;
    private final boolean deletes;

    ControllerWorkload(int clients, int controllers, long keep, Map<String, Long> mix) {
        this.keep = keep;
        compares = mix.getOrDefault("cas", 0L) > 0;
        deletes = mix.getOrDefault("delete", 0L) > 0;
        for (int client = 0; client < clients; client++) {
            programs.add(client == 0 ? new Planner() : client <= controllers ? new Controller() : new User());
        }
    }

    /** Returns the key of a plan. */
    static String plan(long number) {
        return PLAN + number;
    }

    /** Returns the number in an answer; the greatest, if a store returns several values; -1 if it has none. */
    static long number(@Nullable Object answer) {
        if (answer instanceof List<?> siblings) {
            return siblings.stream().mapToLong(ControllerWorkload::number).max().orElse(-1);
        }
        return answer instanceof Long number ? number : -1;
    }

    /** A client's program: the operations of its present turn that are not answered. */
    private abstract static class Program {
        final Deque<Invocation> next = new ArrayDeque<>();
        /** Whether the next operation follows the last answer without a pause. */
        boolean goesOn;

        /** Begins a turn. */
        abstract void begin();

        /** Continues with the answer to the operation that was first. */
        abstract void answered(Invocation invocation, long number);
    }

    /** Makes a plan, and says that it is the newest. */
    private static final class Planner extends Program {
        private long plans;

        @Override
        void begin() {
            next.add(new Invocation("write", plan(plans), plans));
            next.add(new Invocation("write", NEWEST, plans));
            if (plans++ == 0) {
                next.add(new Invocation("write", CURRENT, 0L));
            }
        }

        @Override
        void answered(Invocation invocation, long number) {
            goesOn = !next.isEmpty();
        }
    }

    /** Looks for a newer plan than the one in force, puts it into force, and deletes old ones. */
    private final class Controller extends Program {
        private long newest;
        private long deletedBefore;

        @Override
        void begin() {
            next.add(new Invocation("read", NEWEST, null));
            next.add(new Invocation("read", CURRENT, null));
        }

        @Override
        void answered(Invocation invocation, long number) {
            goesOn = !next.isEmpty();
            if (NEWEST.equals(invocation.key())) {
                newest = number;
            } else if (!CURRENT.equals(invocation.key())) {
                return;
            } else if (invocation.f().equals("read") && number >= 0 && number < newest) {
                next.add(
                        compares
                                ? new Invocation("cas", CURRENT, new CompareAndSet(number, newest))
                                : new Invocation("write", CURRENT, newest));
            } else if (!invocation.f().equals("read") && deletes) {
                for (; deletedBefore <= newest - keep; deletedBefore++) {
                    next.add(new Invocation("delete", plan(deletedBefore), null));
                }
                goesOn = !next.isEmpty();
            }
        }
    }

    /** Looks up the plan in force, and looks again if there is none, since it may just have been replaced. */
    private static final class User extends Program {
        @Override
        void begin() {
            next.add(new Invocation("read", CURRENT, null));
        }

        @Override
        void answered(Invocation invocation, long number) {
            boolean isPlan = !CURRENT.equals(invocation.key());
            if (isPlan && number < 0) {
                next.add(new Invocation("read", CURRENT, null));
            } else if (!isPlan && number >= 0 && !goesOn) {
                next.add(new Invocation("read", plan(number), null));
            }
            goesOn = !next.isEmpty();
        }
    }

    @Override
    public Invocation next(int client, long ordinal, RandomStream random) {
        Program program = programs.get(client);
        if (program.next.isEmpty()) {
            program.begin();
        }
        return program.next.element();
    }

    @Override
    public void answered(int client, Invocation invocation, @Nullable Object answer) {
        Program program = programs.get(client);
        if (invocation.equals(program.next.peek())) {
            program.next.remove();
            // After a failed cas, an older plan may still be active, so the controller must not clean up.
            if (!Boolean.FALSE.equals(answer)) {
                program.answered(invocation, number(answer));
            }
        }
    }

    @Override
    public boolean invokesNextAtOnce(int client) {
        Program program = programs.get(client);
        boolean goesOn = program.goesOn;
        program.goesOn = false;
        return goesOn;
    }
}

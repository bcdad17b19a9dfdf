package dev.orrery.algorithms.file.fs;

import dev.orrery.algorithms.file.check.ConfirmedData;
import dev.orrery.algorithms.file.tree.CloseToOpenModel;
import dev.orrery.algorithms.file.tree.FilesModel;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.check.linearizability.LinearizabilityCheck;
import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.workload.OperationMix;
import dev.orrery.sim.workload.Workload;
import dev.orrery.sim.workload.WorkloadConfig;
import dev.orrery.sim.workload.WorkloadHooks;
import dev.orrery.sim.workload.WorkloadProvider;
import java.util.List;

/** The workload {@code files}: trees of few files and directories, one for each key. */
public final class Files implements WorkloadProvider, WorkloadHooks {
    private static final Option<Long> NAMES = Option.count(
            "names",
            3,
            1,
            1000,
            "Number of names per directory. Each tree has this many directories, each with this many files.");
    private static final Option<Long> APPEND_BYTES = Option.count(
            "append-bytes",
            65_536,
            1,
            1L << 40,
            "Mean size of an append. Sizes are chosen at random from 1 to twice the mean, so some appends end just"
                    + " before or after a block boundary.");
    private static final Option<Long> PROGRAMS = Option.percent(
            "programs",
            0,
            0,
            100,
            "Percentage of operations that start a short program instead of following the mix. In a program, a"
                    + " client opens a file, writes at random offsets, truncates or extends it, syncs and closes it,"
                    + " or reads it back. The closed-data-durable and fsynced-data-durable checks verify these programs.");
    private static final Option<Long> STEPS = Option.count(
            "linearizable-steps",
            2_000_000,
            1,
            1_000_000_000_000L,
            "Maximum number of steps in the search for a valid order. Beyond this limit, the verdict is"
                    + " inconclusive.");

    @Override
    public String name() {
        return FilesModel.NAME;
    }

    @Override
    public String description() {
        return "Clients create, rename and remove files and directories, append to files and read them, in one small"
                + " tree for each key. Each piece is appended once in a run, so that a read shows which appends it saw.";
    }

    @Override
    public List<Option<?>> options() {
        return List.of(NAMES, APPEND_BYTES, PROGRAMS, STEPS);
    }

    @Override
    public OperationMix mix() {
        return OperationMix.of("create", 15)
                .and("mkdir", 8)
                .and("rmdir", 2)
                .and("unlink", 5)
                .and("rename", 10)
                .and("append", 25)
                .and("read", 30)
                .and("list", 5);
    }

    @Override
    public List<Invocation> plannable() {
        return List.of(
                new Invocation("create", 3L, "/d0/f0"),
                new Invocation("mkdir", 3L, "/d0"),
                new Invocation("append", 3L, List.of("/d0/f0", 7L, 1000L)),
                new Invocation("read", 3L, "/d0/f0"),
                new Invocation("list", 3L, "/d0"),
                new Invocation("rename", 3L, List.of("/d0/f0", "/d1/f0")),
                new Invocation("unlink", 3L, "/d0/f0"),
                new Invocation("rmdir", 3L, "/d0"),
                new Invocation("open", 3L, "/d0/f0"),
                new Invocation("pwrite", 3L, List.of(1L, 0L, 7L, 1000L)),
                new Invocation("truncate", 3L, List.of(1L, 1000L)),
                new Invocation("fsync", 3L, 1L),
                new Invocation("close", 3L, 1L),
                new Invocation("pread", 3L, List.of("/d0/f0", 0L, 1000L)));
    }

    @Override
    public List<Check> checks(Options options) {
        return options.get(PROGRAMS) > 0 ? everyCheck(options) : List.of(linearizable(options));
    }

    @Override
    public List<Check> everyCheck() {
        return everyCheck(Options.initial(options()));
    }

    private static List<Check> everyCheck(Options options) {
        return List.of(
                linearizable(options),
                new Check.OnHistory(
                        "closed-data-durable",
                        "Once a close is acknowledged, later reads return what the client wrote to the file, unless"
                                + " another operation may have changed it. A violation reports the bytes that were"
                                + " lost or reappeared.",
                        () -> new ConfirmedData("closed-data-durable", "close")),
                new Check.OnHistory(
                        "fsynced-data-durable",
                        "Once an fsync is acknowledged, later reads return what the client wrote to the file, even"
                                + " if the client has crashed, unless another operation may have changed it. This"
                                + " includes the file's name and length.",
                        () -> new ConfirmedData("fsynced-data-durable", "fsync")));
    }

    private static Check linearizable(Options options) {
        return new Check.OnHistory(
                "linearizable",
                "For each tree, a single order of all operations explains every response, including errors. In that"
                        + " order, an operation that completed before another was invoked comes first (Herlihy and"
                        + " Wing, 1990). Changes to an open file take effect on fsync or close. A violation means"
                        + " that a client saw a stale, lost or invented name or piece, or a half-finished rename.",
                () -> new LinearizabilityCheck(new CloseToOpenModel(), options.get(STEPS)));
    }

    @Override
    public boolean hasIndependentRequests(Options options) {
        return options.get(PROGRAMS) == 0;
    }

    @Override
    public Workload workload(WorkloadConfig config) {
        Options options = config.options();
        return new FilesWorkload(config, options.get(NAMES), options.get(APPEND_BYTES), options.get(PROGRAMS));
    }
}

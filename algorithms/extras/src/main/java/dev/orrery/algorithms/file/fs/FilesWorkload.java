package dev.orrery.algorithms.file.fs;

import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.workload.Workload;
import dev.orrery.sim.workload.WorkloadConfig;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operations of the clients of {@link Files}: single ones, and {@linkplain FilePrograms programs}. */
final class FilesWorkload implements Workload {
    /** One in so many programs is only a read of a whole file, by a client that has not written it. */
    private static final int READS = 2;

    private final WorkloadConfig config;
    private final long names;
    private final long bytes;
    private final long percentOfPrograms;
    private final FilePrograms programs;

    /**
     * @param names the number of names in a directory
     * @param bytes the mean size of a write
     * @param percentOfPrograms how many of a hundred operations begin a program
     */
    FilesWorkload(WorkloadConfig config, long names, long bytes, long percentOfPrograms) {
        this.config = config;
        this.names = names;
        this.bytes = bytes;
        this.percentOfPrograms = percentOfPrograms;
        programs = new FilePrograms(bytes);
    }

    @Override
    public Invocation next(int client, long ordinal, RandomStream random) {
        Long piece = 1 + client + ordinal * config.clients();
        Invocation next = programs.next(client, piece, random);
        if (next != null) {
            return next;
        }
        if (percentOfPrograms > 0 && random.below(100) < percentOfPrograms) {
            Long key = (long) config.keys().sample(random.next());
            String path = file(random);
            return random.below(READS) == 0 ? programs.readAll(key, path) : programs.begin(client, key, path);
        }
        String f = config.mix().pick(random);
        Long key = (long) config.keys().sample(random.next());
        Object value = switch (f) {
            case "mkdir", "rmdir" -> directory(random);
            case "list" -> random.below(2) == 0 ? "/" : directory(random);
            case "rename" ->
                switch (random.below(4)) {
                    case 0 -> List.of(directory(random), directory(random));
                    case 1 -> List.of(directory(random), file(random));
                    default -> List.of(file(random), file(random));
                };
            case "append" -> List.of(file(random), piece, 1 + random.below(2 * bytes));
            default -> file(random);
        };
        return new Invocation(f, key, value);
    }

    private String directory(RandomStream random) {
        return "/d" + random.below(names);
    }

    private String file(RandomStream random) {
        return directory(random) + "/f" + random.below(names);
    }

    @Override
    public void answered(int client, Invocation invocation, @Nullable Object answer) {
        programs.answered(client, invocation, answer);
    }

    @Override
    public boolean invokesNextAtOnce(int client) {
        return programs.isRunning(client);
    }
}

package dev.orrery.algorithms.file.fs;

import dev.orrery.algorithms.file.tree.FileError;
import dev.orrery.sim.history.Keyword;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.system.Invocation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The short programs of all clients. Each opens a file, writes to it, cuts it or makes it longer, and syncs it in random order, and closes it. Offsets
 * and lengths are often next to the edge of a block, where most mistakes are.
 */
final class FilePrograms {
    /** The number of mean writes up to which programs write. */
    private static final long BLOCKS = 4;

    private final long bytes;
    private final Map<Integer, Program> running = new TreeMap<>();

    /** @param bytes the mean size of a write */
    FilePrograms(long bytes) {
        this.bytes = bytes;
    }

    /** The program of one client. */
    private static final class Program {
        private final Long key;
        private final String path;
        /** The next operation before the file is open. */
        private String f = "open";

        private @Nullable Object descriptor;
        private boolean isPending;

        Program(Long key, String path) {
            this.key = key;
            this.path = path;
        }
    }

    /** Returns the next operation of a client's program; null if it has none. */
    @Nullable
    Invocation next(int client, long piece, RandomStream random) {
        Program program = running.get(client);
        // If an operation is pending, the client has crashed.
        if (program == null || program.isPending) {
            running.remove(client);
            return null;
        }
        return next(program, piece, random);
    }

    /** Begins a program; returns its first operation. */
    Invocation begin(int client, Long key, String path) {
        Program program = new Program(key, path);
        program.isPending = true;
        running.put(client, program);
        return new Invocation(program.f, key, path);
    }

    private Invocation next(Program program, long piece, RandomStream random) {
        program.isPending = true;
        Object file = program.descriptor;
        if (file == null) {
            String path =
                    program.f.equals("mkdir") ? program.path.substring(0, program.path.lastIndexOf('/')) : program.path;
            return new Invocation(program.f, program.key, path);
        }
        int choice = random.below(20);
        if (choice < 9) {
            return new Invocation(
                    "pwrite", program.key, List.of(file, place(random), piece, 1 + random.below(2 * bytes)));
        }
        if (choice < 13) {
            return new Invocation("truncate", program.key, List.of(file, place(random)));
        }
        return choice < 14
                ? readAll(program.key, file)
                : new Invocation(choice < 17 ? "fsync" : "close", program.key, file);
    }

    /** Reads a file, given by its path or a descriptor, from its beginning to behind the last byte that a program can write. */
    Invocation readAll(Long key, Object file) {
        return new Invocation("pread", key, List.of(file, 0L, (BLOCKS + 2) * bytes + 1));
    }

    /** Returns an offset: any one, or the first or last byte of a block. */
    private long place(RandomStream random) {
        return random.below(2) == 0
                ? random.below(BLOCKS * bytes)
                : Math.max(0, random.below(BLOCKS) * bytes + random.below(3) - 1);
    }

    void answered(int client, Invocation invocation, @Nullable Object answer) {
        Program program = running.get(client);
        if (program == null) {
            return;
        }
        program.isPending = false;
        boolean isMissing = FileError.ENOENT.keyword().equals(answer);
        switch (invocation.f()) {
            case "open" -> {
                program.descriptor = answer instanceof Keyword ? null : answer;
                program.f = "create";
                end(client, program.descriptor == null && !isMissing);
            }
            case "create" -> program.f = isMissing ? "mkdir" : "open";
            case "mkdir" -> {
                program.f = "create";
                end(client, answer != null && !FileError.EEXIST.keyword().equals(answer));
            }
            default -> end(client, invocation.f().equals("close") || answer instanceof Keyword);
        }
    }

    private void end(int client, boolean isOver) {
        if (isOver) {
            running.remove(client);
        }
    }

    /** Returns whether a client's program goes on after its latest operation. One that was not answered ends it. */
    boolean isRunning(int client) {
        Program program = running.get(client);
        if (program != null && program.isPending) {
            running.remove(client);
        }
        return running.containsKey(client);
    }
}

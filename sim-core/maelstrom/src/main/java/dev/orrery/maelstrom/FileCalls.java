package dev.orrery.maelstrom;

import com.dylibso.chicory.runtime.Memory;
import dev.orrery.sim.disk.Disk;
import dev.orrery.sim.disk.DiskError;
import java.nio.charset.StandardCharsets;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** The functions of {@link SystemCalls} for files, which are on the disk of the node: a crash takes what was not synced. */
final class FileCalls {
    private static final int EXISTS = 20;
    private static final int INVALID = 28;
    private static final int IO_ERROR = 29;
    private static final int NO_SUCH_FILE = 44;
    private static final int NO_SPACE = 51;

    /** The descriptor of the only folder, which every path begins with. */
    private static final int FOLDER = 3;

    private static final int FOLDER_TYPE = 3;
    private static final int FILE_TYPE = 4;

    private static final int CREATE = 1;
    private static final int EXCLUSIVE = 4;
    private static final int TRUNCATE = 8;
    private static final int APPEND = 1;

    private final WasmServer server;
    private final TreeMap<Integer, Open> open = new TreeMap<>();

    private static final class Open {
        final String file;
        final boolean appends;
        long position;

        Open(String file, boolean appends) {
            this.file = file;
            this.appends = appends;
        }
    }

    /** An operation of the disk. */
    private interface Operation {
        void on(Disk disk, Disk.Done done);
    }

    FileCalls(WasmServer server) {
        this.server = server;
    }

    /** Returns a function by its name; null if it is not known. */
    WasmProgram.@Nullable Call named(String name) {
        return switch (name) {
            case "fd_prestat_get" ->
                (memory, a) -> {
                    if (a[0] != FOLDER) {
                        return SystemCalls.BAD_FILE;
                    }
                    memory.writeLong((int) a[1], 1L << 32);
                    return SystemCalls.OK;
                };
            case "fd_prestat_dir_name" ->
                (memory, a) -> {
                    memory.writeByte((int) a[1], (byte) '/');
                    return SystemCalls.OK;
                };
            case "path_open" -> this::open;
            case "fd_close" ->
                (memory, a) -> open.remove((int) a[0]) == null && a[0] > FOLDER ? SystemCalls.BAD_FILE : SystemCalls.OK;
            case "fd_seek" -> (memory, a) -> withFile(a, file -> seek(file, memory, a));
            case "fd_tell" ->
                (memory, a) -> withFile(a, file -> {
                    memory.writeLong((int) a[1], file.position);
                    return SystemCalls.OK;
                });
            case "fd_sync", "fd_datasync" ->
                (memory, a) -> withFile(a, file -> disk((disk, done) -> disk.sync(file.file, done)));
            case "fd_filestat_set_size" ->
                (memory, a) -> withFile(a, file -> disk((disk, done) -> disk.truncate(file.file, a[1], done)));
            case "fd_pread" -> (memory, a) -> at(memory, a, this::read);
            case "fd_pwrite" -> (memory, a) -> at(memory, a, this::write);
            case "path_filestat_get" ->
                (memory, a) -> {
                    String file = path(memory, a[2], a[3]);
                    long length = length(file);
                    boolean isFolder = file.isEmpty() || file.equals(".");
                    return length < 0 && !isFolder
                            ? NO_SUCH_FILE
                            : describe(memory, (int) a[4], isFolder ? FOLDER_TYPE : FILE_TYPE, Math.max(0, length));
                };
            case "path_unlink_file" ->
                (memory, a) -> {
                    String file = path(memory, a[1], a[2]);
                    return length(file) < 0 ? NO_SUCH_FILE : disk((disk, done) -> disk.delete(file, done));
                };
            case "path_rename" ->
                (memory, a) -> {
                    String from = path(memory, a[1], a[2]);
                    String to = path(memory, a[4], a[5]);
                    return length(from) < 0 ? NO_SUCH_FILE : disk((disk, done) -> disk.rename(from, to, done));
                };
            case "path_create_directory" -> (memory, a) -> SystemCalls.OK;
            default -> null;
        };
    }

    private static String path(Memory memory, long address, long length) {
        String path = memory.readString((int) address, (int) length, StandardCharsets.UTF_8);
        return path.startsWith("./") ? path.substring(2) : path;
    }

    private int withFile(long[] a, ToIntFunction<Open> call) {
        Open file = open.get((int) a[0]);
        return file == null ? SystemCalls.BAD_FILE : call.applyAsInt(file);
    }

    private long length(String file) {
        long[] length = {0};
        server.await((disk, end) -> {
            length[0] = disk.length(file);
            end.run();
        });
        return length[0];
    }

    /** Lets the disk work, and waits for it; returns the number of the error. */
    private int disk(Operation operation) {
        int[] result = {SystemCalls.OK};
        server.await((disk, end) -> operation.on(disk, error -> {
            result[0] = number(error);
            end.run();
        }));
        return result[0];
    }

    private static int number(@Nullable DiskError error) {
        return error == null ? SystemCalls.OK : error == DiskError.FULL ? NO_SPACE : IO_ERROR;
    }

    private int open(Memory memory, long[] a) {
        String file = path(memory, a[2], a[3]);
        long length = length(file);
        if (length < 0 && (a[4] & CREATE) == 0) {
            return NO_SUCH_FILE;
        }
        if (length >= 0 && (a[4] & EXCLUSIVE) != 0) {
            return EXISTS;
        }
        int error = SystemCalls.OK;
        if (length < 0) {
            error = disk((disk, done) -> disk.append(file, new byte[0], done));
        } else if ((a[4] & TRUNCATE) != 0) {
            error = disk((disk, done) -> disk.truncate(file, 0, done));
        }
        if (error == SystemCalls.OK) {
            int descriptor = open.isEmpty() ? FOLDER + 1 : open.lastKey() + 1;
            open.put(descriptor, new Open(file, (a[7] & APPEND) != 0));
            memory.writeI32((int) a[8], descriptor);
        }
        return error;
    }

    private int seek(Open file, Memory memory, long[] a) {
        long position = a[1] + (a[2] == 0 ? 0 : a[2] == 1 ? file.position : length(file.file));
        if (position < 0) {
            return INVALID;
        }
        file.position = position;
        memory.writeLong((int) a[3], position);
        return SystemCalls.OK;
    }

    int read(Memory memory, long[] a) {
        return withFile(a, file -> {
            byte[][] found = {new byte[0]};
            int error = disk(
                    (disk, done) -> disk.read(file.file, file.position, Buffers.length(memory, a), (bytes, failure) -> {
                        found[0] = bytes;
                        done.done(failure);
                    }));
            file.position += found[0].length;
            memory.writeI32((int) a[3], Buffers.scatter(memory, a, found[0], 0));
            return error;
        });
    }

    int write(Memory memory, long[] a) {
        return withFile(a, file -> {
            byte[] bytes = Buffers.gather(memory, a);
            int error = disk((disk, done) -> {
                if (file.appends) {
                    disk.append(file.file, bytes, done);
                } else {
                    disk.write(file.file, file.position, bytes, done);
                }
            });
            if (error == SystemCalls.OK) {
                file.position = file.appends ? length(file.file) : file.position + bytes.length;
                memory.writeI32((int) a[3], bytes.length);
            }
            return error;
        });
    }

    int status(Memory memory, long[] a) {
        if (a[0] != FOLDER && !open.containsKey((int) a[0])) {
            return SystemCalls.BAD_FILE;
        }
        SystemCalls.writeStatus(memory, (int) a[1], a[0] == FOLDER ? FOLDER_TYPE : FILE_TYPE, 0);
        return SystemCalls.OK;
    }

    /** Reads or writes at a position, and leaves that of the file as it is. */
    private int at(Memory memory, long[] a, WasmProgram.Call call) {
        return withFile(a, file -> {
            long position = file.position;
            file.position = a[3];
            int error = call.call(memory, new long[] {a[0], a[1], a[2], a[4]});
            file.position = position;
            return error;
        });
    }

    int describe(Memory memory, long[] a) {
        return a[0] == FOLDER
                ? describe(memory, (int) a[1], FOLDER_TYPE, 0)
                : withFile(a, file -> describe(memory, (int) a[1], FILE_TYPE, length(file.file)));
    }

    static int describe(Memory memory, int at, int type, long length) {
        memory.fill((byte) 0, at, at + 64);
        memory.writeByte(at + 16, (byte) type);
        memory.writeLong(at + 24, 1);
        memory.writeLong(at + 32, length);
        return SystemCalls.OK;
    }
}

package dev.orrery.maelstrom;

import com.dylibso.chicory.runtime.Memory;
import dev.orrery.sim.random.RandomStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The operating system of a program: the functions of WASI preview 1 on a simulated node. Nothing comes from the real machine. Each function takes
 * numbers and addresses in the program's memory, and returns the number of an error.
 */
final class SystemCalls {
    static final int OK = 0;
    static final int BAD_FILE = 8;
    private static final int TRY_AGAIN = 6;
    private static final int NOT_SUPPORTED = 52;

    private static final int STANDARD_INPUT = 0;
    private static final int STANDARD_OUTPUT = 1;
    private static final int STANDARD_ERROR = 2;

    private static final int NONBLOCKING = 4;
    private static final int CHARACTER_DEVICE = 2;

    /** The wall clock at the beginning of a simulation, in nanoseconds since 1970. */
    private static final long EPOCH = 1_700_000_000_000_000_000L;

    /** The time for which a program seems to compute between two readings of its clock, so that it can wait for a time in a loop. */
    private static final long LOOK_NANOS = 20;

    private static final int SUBSCRIPTION_SIZE = 48;
    private static final int EVENT_SIZE = 32;

    private final WasmServer server;
    private final List<byte[]> arguments;
    private final RandomStream random;
    private final FileCalls files;
    private final ArrayDeque<byte[]> input = new ArrayDeque<>();

    /** The number of bytes that were read of the first line. */
    private int taken;

    private boolean isBlocking = true;
    private final Lines output;
    private final Lines log;
    private long latest;

    /** Thrown to end the program. */
    static final class Exit extends RuntimeException {
        private static final long serialVersionUID = 1;
        private final int status;

        Exit(int status) {
            super(null, null, false, false);
            this.status = status;
        }

        int status() {
            return status;
        }
    }

    /**
     * Creates the system of a process.
     *
     * @param seed the seed of its random numbers
     */
    SystemCalls(WasmServer server, List<String> arguments, long seed) {
        this.server = server;
        this.arguments = arguments.stream()
                .map(each -> (each + "\0").getBytes(StandardCharsets.UTF_8))
                .collect(Collectors.toList());
        random = new RandomStream(seed);
        files = new FileCalls(server);
        output = new Lines(server::output);
        log = new Lines(server::log);
    }

    /** Adds a line to the standard input. */
    void give(String line) {
        input.add((line + "\n").getBytes(StandardCharsets.UTF_8));
    }

    boolean hasInput() {
        return !input.isEmpty();
    }

    /** Passes on the rest of the standard error, when the program has ended. */
    void flush() {
        log.flush();
    }

    /** Returns a function by its name. A function that is not known answers that it is not supported. */
    WasmProgram.Call named(String name) {
        return switch (name) {
            case "proc_exit" ->
                (memory, a) -> {
                    throw new Exit((int) a[0]);
                };
            case "args_sizes_get" -> (memory, a) -> sizes(memory, a, arguments);
            case "args_get" -> (memory, a) -> texts(memory, a, arguments);
            case "environ_sizes_get" -> (memory, a) -> sizes(memory, a, List.of());
            case "environ_get" -> (memory, a) -> texts(memory, a, List.of());
            case "clock_time_get" ->
                (memory, a) -> {
                    memory.writeLong((int) a[2], a[0] == 0 ? wall() : monotonic());
                    return OK;
                };
            case "clock_res_get" ->
                (memory, a) -> {
                    memory.writeLong((int) a[1], 1);
                    return OK;
                };
            case "random_get" -> this::random;
            case "sched_yield" -> (memory, a) -> OK;
            case "poll_oneoff" -> this::poll;
            case "fd_read" -> (memory, a) -> a[0] == STANDARD_INPUT ? read(memory, a) : files.read(memory, a);
            case "fd_write" -> this::write;
            case "fd_filestat_get" ->
                (memory, a) -> a[0] <= STANDARD_ERROR
                        ? FileCalls.describe(memory, (int) a[1], CHARACTER_DEVICE, 0)
                        : files.describe(memory, a);
            case "fd_fdstat_get" -> this::status;
            case "fd_fdstat_set_flags" ->
                (memory, a) -> {
                    isBlocking = a[0] == STANDARD_INPUT ? (a[1] & NONBLOCKING) == 0 : isBlocking;
                    return OK;
                };
            default -> {
                WasmProgram.Call call = files.named(name);
                yield call == null ? (memory, a) -> NOT_SUPPORTED : call;
            }
        };
    }

    private long monotonic() {
        latest = Math.max(latest + LOOK_NANOS, server.monotonic());
        return latest;
    }

    private long wall() {
        return EPOCH + server.wall() + monotonic() - server.monotonic();
    }

    private int random(Memory memory, long[] a) {
        for (int i = 0; i < a[1]; i++) {
            memory.writeByte((int) a[0] + i, (byte) random.below(256));
        }
        return OK;
    }

    private static int sizes(Memory memory, long[] a, List<byte[]> texts) {
        memory.writeI32((int) a[0], texts.size());
        memory.writeI32((int) a[1], texts.stream().mapToInt(text -> text.length).sum());
        return OK;
    }

    private static int texts(Memory memory, long[] a, List<byte[]> texts) {
        int pointer = (int) a[0];
        int place = (int) a[1];
        for (byte[] text : texts) {
            memory.writeI32(pointer, place);
            memory.write(place, text);
            pointer += 4;
            place += text.length;
        }
        return OK;
    }

    private int status(Memory memory, long[] a) {
        if (a[0] > STANDARD_ERROR) {
            return files.status(memory, a);
        }
        writeStatus(memory, (int) a[1], CHARACTER_DEVICE, a[0] == STANDARD_INPUT && !isBlocking ? NONBLOCKING : 0);
        return OK;
    }

    /** Writes the status of a descriptor, with all rights. */
    static void writeStatus(Memory memory, int at, int type, int flags) {
        memory.fill((byte) 0, at, at + 24);
        memory.writeByte(at, (byte) type);
        memory.writeShort(at + 2, (short) flags);
        memory.writeLong(at + 8, -1);
        memory.writeLong(at + 16, -1);
    }

    /** Reads from the standard input: at most the rest of a line. */
    private int read(Memory memory, long[] a) {
        if (input.isEmpty() && !isBlocking) {
            return TRY_AGAIN;
        }
        while (input.isEmpty()) {
            server.sleep(true, Long.MAX_VALUE);
        }
        byte[] line = input.element();
        int count = Buffers.scatter(memory, a, line, taken);
        taken += count;
        if (taken == line.length) {
            input.remove();
            taken = 0;
        }
        memory.writeI32((int) a[3], count);
        return OK;
    }

    private int write(Memory memory, long[] a) {
        if (a[0] != STANDARD_OUTPUT && a[0] != STANDARD_ERROR) {
            return files.write(memory, a);
        }
        byte[] bytes = Buffers.gather(memory, a);
        server.writes(bytes.length);
        (a[0] == STANDARD_OUTPUT ? output : log).write(bytes);
        memory.writeI32((int) a[3], bytes.length);
        return OK;
    }

    /** Waits until one of several things happens: there is input, or a time has come. All else is ready at once. */
    private int poll(Memory memory, long[] a) {
        int count = (int) a[2];
        long[] deadlines = new long[count];
        long until = Long.MAX_VALUE;
        boolean forInput = false;
        long now = monotonic();
        for (int i = 0; i < count; i++) {
            int at = (int) a[0] + SUBSCRIPTION_SIZE * i;
            boolean isClock = memory.read(at + 8) == 0;
            boolean isInput = memory.read(at + 8) == 1 && memory.readInt(at + 16) == STANDARD_INPUT;
            deadlines[i] = isClock ? deadline(memory, at, now) : isInput ? Long.MAX_VALUE : now;
            until = Math.min(until, deadlines[i]);
            forInput |= isInput;
        }
        while (monotonic() < until && !(forInput && !input.isEmpty())) {
            server.sleep(forInput, until);
        }
        int events = 0;
        for (int i = 0; i < count; i++) {
            int at = (int) a[0] + SUBSCRIPTION_SIZE * i;
            boolean isInput = deadlines[i] == Long.MAX_VALUE;
            if (isInput ? !input.isEmpty() : deadlines[i] <= latest) {
                int event = (int) a[1] + EVENT_SIZE * events++;
                memory.fill((byte) 0, event, event + EVENT_SIZE);
                memory.writeLong(event, memory.readLong(at));
                memory.writeByte(event + 10, memory.read(at + 8));
                memory.writeLong(event + 16, isInput ? input.element().length - taken : 1);
            }
        }
        memory.writeI32((int) a[3], events);
        return OK;
    }

    /** Returns the time of the monotonic clock for which a subscription waits. */
    private long deadline(Memory memory, int at, long now) {
        long time = memory.readLong(at + 24);
        boolean isAbsolute = (memory.readShort(at + 40) & 1) != 0;
        boolean isWall = memory.readInt(at + 16) == 0;
        return !isAbsolute ? now + time : isWall ? now + time - wall() : time;
    }
}

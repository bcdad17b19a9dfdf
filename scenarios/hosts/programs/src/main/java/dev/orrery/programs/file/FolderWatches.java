package dev.orrery.programs.file;

import dev.orrery.programs.hook.Memory;
import dev.orrery.programs.thread.SimulatedThread;
import dev.orrery.programs.thread.Threads;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The watches of folders, as {@code inotify} has them. The JDK reads the changes in a thread of its own, which a pair of sockets wakes for other work.
 */
final class FolderWatches {
    static final int MODIFIED = 0x2;
    static final int MOVED_FROM = 0x40;
    static final int MOVED_TO = 0x80;
    static final int CREATED = 0x100;
    static final int DELETED = 0x200;

    private static final int FIRST_NUMBER = 1 << 28;
    private static final int HEAD_BYTES = 16;

    private final Threads threads;
    /** The bytes that can be read from each open descriptor, a change or a message at a time. */
    private final Map<Integer, Deque<byte[]>> unread = new HashMap<>();
    /** The other descriptor of each pair of sockets. */
    private final Map<Integer, Integer> peers = new HashMap<>();

    private final List<Watch> watches = new ArrayList<>();
    private final List<SimulatedThread> polling = new ArrayList<>();
    private int lastNumber = FIRST_NUMBER;

    FolderWatches(Threads threads) {
        this.threads = threads;
    }

    /**
     * A watched folder.
     *
     * @param queue descriptor from which its changes are read
     * @param number number of the watch
     * @param kinds bits of the changes that count
     */
    private record Watch(int queue, int number, String folder, int kinds) {}

    /** Returns whether a descriptor belongs to watches. */
    static boolean owns(int number) {
        return number > FIRST_NUMBER;
    }

    private int open() {
        unread.put(++lastNumber, new ArrayDeque<>());
        return lastNumber;
    }

    /** Performs a native method of the JDK's watches. */
    @Nullable
    Object call(String name, Object[] a, Volume volume) throws Errno {
        return switch (name) {
            case "LinuxWatchService.inotifyInit" -> open();
            case "LinuxWatchService.inotifyAddWatch" -> {
                String folder = volume.locateTarget(Memory.text((long) a[1]));
                Watch before = watches.stream()
                        .filter(each -> each.queue == (int) a[0] && each.folder.equals(folder))
                        .findFirst()
                        .orElse(null);
                watches.remove(before);
                watches.add(new Watch((int) a[0], before == null ? ++lastNumber : before.number, folder, (int) a[2]));
                yield watches.get(watches.size() - 1).number;
            }
            case "LinuxWatchService.inotifyRmWatch" -> {
                watches.removeIf(each -> each.number == (int) a[1]);
                yield null;
            }
            case "LinuxWatchService.socketpair" -> {
                int[] pair = (int[]) a[0];
                pair[0] = open();
                pair[1] = open();
                peers.put(pair[1], pair[0]);
                yield null;
            }
            case "LinuxWatchService.poll" -> poll((int) a[0], (int) a[1]);
            default -> null;
        };
    }

    private boolean isReady(int number) {
        Deque<byte[]> waiting = unread.get(number);
        return waiting != null && !waiting.isEmpty();
    }

    private int poll(int one, int other) {
        SimulatedThread self = threads.current();
        while (!isReady(one) && !isReady(other)) {
            polling.add(self);
            threads.awaitInput(0);
            polling.remove(self);
        }
        return (isReady(one) ? 1 : 0) + (isReady(other) ? 1 : 0);
    }

    private void add(int number, byte[] message) {
        Objects.requireNonNull(unread.get(number)).add(message);
        List.copyOf(polling).forEach(threads::wake);
    }

    int write(int number) {
        add(Objects.requireNonNull(peers.get(number)), new byte[1]);
        return 1;
    }

    int read(int number, long address, int count) throws Errno {
        Deque<byte[]> waiting = Objects.requireNonNull(unread.get(number));
        if (waiting.isEmpty()) {
            throw new Errno(Errno.TRY_AGAIN);
        }
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        while (!waiting.isEmpty() && all.size() + waiting.getFirst().length <= count) {
            all.writeBytes(waiting.remove());
        }
        Memory.put(address, all.toByteArray(), all.size());
        return all.size();
    }

    void close(int number) {
        unread.remove(number);
        watches.removeIf(each -> each.queue == number);
    }

    /** Reports the change of a file to the watches of its folder. */
    void changed(int kind, String path) {
        if (watches.isEmpty()) {
            return;
        }
        String file = path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
        int slash = file.lastIndexOf('/');
        String folder = slash <= 0 ? "/" : file.substring(0, slash);
        byte[] name = (file.substring(slash + 1) + "\0").getBytes(StandardCharsets.UTF_8);
        for (Watch each : List.copyOf(watches)) {
            if (each.folder.equals(folder) && (each.kinds & kind) != 0) {
                add(
                        each.queue,
                        ByteBuffer.allocate(HEAD_BYTES + name.length)
                                .order(ByteOrder.nativeOrder())
                                .putInt(each.number)
                                .putInt(kind)
                                .putInt(0)
                                .putInt(name.length)
                                .put(name)
                                .array());
            }
        }
    }
}

package dev.orrery.supervisor;

import dev.orrery.sim.node.Host;
import dev.orrery.supervisor.Frame.Kind;
import java.nio.charset.StandardCharsets;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** The files of one boot: the system's files, and the files on the node's disk. */
final class NodeFiles {
    /** Asking for the free space takes time, so that a loop that waits for space does not stop the simulation. */
    private static final long FREE_SPACE_NANOS = 20_000;

    private final Host host;
    private final LongSupplier wallNanos;
    private final BiConsumer<Frame, byte[]> supervisor;
    private final StoredFiles stored;

    NodeFiles(Host host, LongSupplier wallNanos, BiConsumer<Frame, byte[]> supervisor) {
        this.host = host;
        this.wallNanos = wallNanos;
        this.supervisor = supervisor;
        stored = new StoredFiles(host);
    }

    /** Sends all files to the supervisor. An empty disk first gets the initial files. */
    void boot(SortedMap<String, byte[]> initial, Runnable done) {
        String name = host.self().name();
        put("/etc/hostname", name + "\n");
        put("/etc/passwd", "orrery:x:1000:1000::/data:/bin/sh\n");
        put("/etc/group", "orrery:x:1000:\n");
        put("/etc/nsswitch.conf", "passwd: files\ngroup: files\nhosts: files\n");
        put("/etc/resolv.conf", "");
        stored.load(initial, wallNanos.getAsLong(), this::put, () -> {
            stored.loadAttributes(
                    (path, attributes) -> supervisor.accept(Frame.of(Kind.ATTRIBUTES, path + "\0"), attributes));
            done.run();
        });
    }

    /** Applies a request to the disk, and passes on the response if a thread waits for it. */
    void handle(Frame request, Consumer<Frame> respond) {
        if (request.type() == Kind.FREE_SPACE) {
            host.after("free-space", FREE_SPACE_NANOS, () -> respond.accept(stored.space(request.id())));
            return;
        }
        stored.handle(request, error -> {
            if (request.id() != 0) {
                respond.accept(Frame.of(Kind.DISK_DONE, request.id(), error));
            }
        });
    }

    void put(String path, String text) {
        byte[] content = text.getBytes(StandardCharsets.UTF_8);
        put(path, 0, content.length, content);
    }

    private void put(String path, long offset, long fileLength, byte[] content) {
        byte[] name = (path + "\0").getBytes(StandardCharsets.UTF_8);
        supervisor.accept(new Frame(Kind.PUT_FILE, 0, offset, fileLength, name), content);
    }
}

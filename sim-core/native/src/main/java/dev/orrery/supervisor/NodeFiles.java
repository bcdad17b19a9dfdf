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
        stored.load(initial, this::put, done);
    }

    /** Applies a request to the disk, and passes on the response. */
    void handle(Frame request, Consumer<Frame> respond) {
        stored.handle(request, error -> respond.accept(Frame.of(Kind.DISK_DONE, request.id(), error)));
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

package comparison;

import static comparison.Steps.*;
import static java.nio.file.StandardOpenOption.*;

import java.io.*;
import java.nio.*;
import java.nio.channels.*;
import java.nio.charset.StandardCharsets;
import java.nio.file.*;
import java.nio.file.attribute.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.stream.*;
import java.util.zip.*;

/** Stores and their files: logs, indexes, snapshots, compaction. */
public final class LogStore {
    private LogStore() {}

    public static void main(String... names) {
        run(LogStore.class, names);
    }

    static void append(FileChannel c, String text) throws IOException {
        byte[] b = text.getBytes(StandardCharsets.UTF_8);
        CRC32C crc = new CRC32C();
        crc.update(b);
        ByteBuffer record = ByteBuffer.allocate(8 + b.length)
                .putInt(b.length)
                .putInt((int) crc.getValue())
                .put(b)
                .flip();
        while (record.hasRemaining()) {
            c.write(record);
        }
    }

    static List<String> recover(FileChannel c) throws IOException {
        List<String> all = new ArrayList<>();
        ByteBuffer head = ByteBuffer.allocate(8);
        for (long at = 0; c.read(head.clear(), at) == 8; ) {
            ByteBuffer body = ByteBuffer.allocate(head.getInt(0));
            CRC32C crc = new CRC32C();
            if (c.read(body, at + 8) < body.capacity()) {
                break;
            }
            crc.update(body.flip());
            if ((int) crc.getValue() != head.getInt(4)) {
                break;
            }
            all.add(new String(body.array(), StandardCharsets.UTF_8));
            at += 8 + body.capacity();
            c.position(at);
        }
        c.truncate(c.position());
        return all;
    }

    static void tornTail() throws Exception {
        try (FileChannel c = FileChannel.open(Path.of("log"), CREATE, READ, WRITE)) {
            append(c, "one");
            append(c, "two");
            append(c, "three");
            c.truncate(c.size() - 2);
            c.position(0);
            print(recover(c) + " " + c.size());
            append(c, "four");
            print(recover(c) + " " + c.size());
        }
    }

    static void badChecksum() throws Exception {
        try (FileChannel c = FileChannel.open(Path.of("log"), CREATE, READ, WRITE)) {
            append(c, "one");
            append(c, "two");
            c.write(ByteBuffer.wrap(new byte[] {'x'}), 20);
            c.position(0);
            print(recover(c) + " " + c.size());
        }
    }

    static void segmentsAndIndex() throws Exception {
        Path dir = Files.createDirectory(Path.of("segments"));
        NavigableMap<Long, Path> segments = new TreeMap<>();
        for (int i = 0; i < 10; i++) {
            if (i % 4 == 0) {
                segments.put((long) i, Files.createFile(dir.resolve(String.format("%010d.log", i))));
            }
            Files.writeString(segments.lastEntry().getValue(), "r" + i + "\n", APPEND);
        }
        var s = segments.floorEntry(6L);
        print(Files.readAllLines(s.getValue()).get((int) (6 - s.getKey())));
        segments.headMap(4L, false).values().forEach(old -> old.toFile().delete());
        try (Stream<Path> left = Files.list(dir)) {
            print(left.map(p -> p.getFileName().toString()).sorted().toList());
        }
    }

    static void mappedIndex() throws Exception {
        try (FileChannel c = FileChannel.open(Path.of("index"), CREATE, READ, WRITE)) {
            MappedByteBuffer m = c.map(FileChannel.MapMode.READ_WRITE, 0, 64);
            for (int i = 0; i < 8; i++) {
                m.putInt(i * 10).putInt(i * 100);
            }
            m.force();
            int low = 0;
            for (int high = 7; low < high; ) {
                int middle = (low + high + 1) >>> 1;
                if (m.getInt(middle * 8) <= 47) {
                    low = middle;
                } else {
                    high = middle - 1;
                }
            }
            print(m.getInt(low * 8 + 4) + " " + c.size());
            ByteBuffer b = ByteBuffer.allocate(4);
            c.read(b, 20);
            print(b.getInt(0));
            c.write(ByteBuffer.allocate(4).putInt(0, 77), 20);
            print(m.getInt(20));
        }
    }

    static void atomicSnapshot() throws Exception {
        Path live = Path.of("state");
        for (int i = 0; i < 3; i++) {
            Path next = Files.writeString(Path.of("state.tmp"), "version " + i, CREATE, TRUNCATE_EXISTING, WRITE);
            try (FileChannel c = FileChannel.open(next, READ, WRITE)) {
                c.force(true);
            }
            Files.move(next, live, StandardCopyOption.ATOMIC_MOVE);
            try (FileChannel folder = FileChannel.open(Path.of("."), READ)) {
                folder.force(true);
            }
        }
        print(Files.readString(live) + " " + Files.exists(Path.of("state.tmp")));
    }

    static void readersDuringAppend() throws Exception {
        Path log = Files.createFile(Path.of("log"));
        Thread writer = start(() -> {
            try (BufferedWriter w = Files.newBufferedWriter(log, APPEND)) {
                for (int i = 0; i < 5; i++) {
                    w.write("line " + i);
                    w.newLine();
                    w.flush();
                    sleep(20);
                }
            }
        });
        List<String> seen = new ArrayList<>();
        try (BufferedReader r = Files.newBufferedReader(log)) {
            while (seen.size() < 5) {
                String line = r.readLine();
                if (line == null) {
                    sleep(5);
                } else {
                    seen.add(line);
                }
            }
        }
        writer.join();
        print(seen);
    }

    static void sharedChannelPositions() throws Exception {
        try (FileChannel c = FileChannel.open(Path.of("pages"), CREATE, READ, WRITE)) {
            ExecutorService e = Executors.newFixedThreadPool(4);
            for (int page = 0; page < 8; page++) {
                int p = page;
                e.submit(() -> c.write(ByteBuffer.wrap(new byte[] {(byte) p, (byte) p}), p * 2L));
            }
            e.shutdown();
            e.awaitTermination(1, TimeUnit.SECONDS);
            ByteBuffer all = ByteBuffer.allocate(32);
            print(c.read(all, 0) + " " + Arrays.toString(Arrays.copyOf(all.array(), 16)));
        }
    }

    static void sharedChannelAppends() throws Exception {
        try (FileChannel c = FileChannel.open(Path.of("log"), CREATE, APPEND)) {
            ExecutorService e = Executors.newFixedThreadPool(4);
            for (int i = 0; i < 20; i++) {
                e.submit(() -> c.write(ByteBuffer.wrap("1234567\n".getBytes())));
            }
            e.shutdown();
            print(e.awaitTermination(2, TimeUnit.SECONDS) + " " + c.size() + " " + c.position());
        }
        print(Files.readAllLines(Path.of("log")).stream().distinct().toList());
    }

    static void sharedStream() throws Exception {
        try (FileOutputStream out = new FileOutputStream("log")) {
            ExecutorService e = Executors.newFixedThreadPool(4);
            for (int i = 0; i < 20; i++) {
                e.submit(() -> {
                    out.write("1234567\n".getBytes());
                    return null;
                });
            }
            e.shutdown();
            print(e.awaitTermination(2, TimeUnit.SECONDS) + " " + new File("log").length());
        }
    }

    static void compaction() throws Exception {
        Path old = Path.of("data");
        Files.write(old, List.of("a=1", "b=1", "a=2", "b=", "c=3"));
        Map<String, String> last = new TreeMap<>();
        try (Stream<String> lines = Files.lines(old)) {
            lines.map(l -> l.split("=", 2)).forEach(kv -> last.put(kv[0], kv[1]));
        }
        last.values().removeIf(String::isEmpty);
        Path next = Files.createTempFile(Path.of("."), "compact", null);
        Files.write(next, last.entrySet().stream().map(Object::toString).toList());
        Files.move(next, old, StandardCopyOption.REPLACE_EXISTING);
        print(Files.readAllLines(old) + " "
                + Path.of("").toAbsolutePath().toFile().list().length);
    }

    static void readerKeepsDeletedSegment() throws Exception {
        Path p = Files.writeString(Path.of("old"), "still here");
        try (InputStream in = Files.newInputStream(p)) {
            Files.delete(p);
            print(new String(in.readAllBytes()) + " " + Files.exists(p));
        }
    }

    static void checkpointByCopy() throws Exception {
        Path src = Files.createDirectories(Path.of("db/sub"));
        Files.writeString(src.resolve("f"), "1");
        Files.writeString(Path.of("db/g"), "22");
        try (Stream<Path> all = Files.walk(Path.of("db"))) {
            for (Path p : all.toList()) {
                Files.copy(
                        p, Path.of("backup").resolve(Path.of("db").relativize(p)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        try (Stream<Path> all = Files.walk(Path.of("backup"))) {
            print(all.map(Path::toString).sorted().toList() + Files.readString(Path.of("backup/g")));
        }
    }

    static void gzipSegment() throws Exception {
        try (Writer w = new OutputStreamWriter(new GZIPOutputStream(Files.newOutputStream(Path.of("a.gz"))))) {
            w.write("hello ".repeat(100));
        }
        try (Reader r = new InputStreamReader(new GZIPInputStream(Files.newInputStream(Path.of("a.gz"))))) {
            StringWriter all = new StringWriter();
            print(r.transferTo(all) + " " + (Files.size(Path.of("a.gz")) < 100));
        }
    }

    static void zipArchive() throws Exception {
        try (ZipOutputStream z = new ZipOutputStream(new FileOutputStream("a.zip"))) {
            for (String n : List.of("x/one", "x/two")) {
                z.putNextEntry(new ZipEntry(n));
                z.write(n.getBytes());
                z.closeEntry();
            }
        }
        try (ZipFile z = new ZipFile("a.zip")) {
            print(z.size() + " "
                    + new String(z.getInputStream(z.getEntry("x/two")).readAllBytes()));
        }
        try (FileSystem fs = FileSystems.newFileSystem(Path.of("a.zip"))) {
            Files.writeString(fs.getPath("x/three"), "3");
            Files.delete(fs.getPath("x/one"));
        }
        try (ZipFile z = new ZipFile("a.zip")) {
            print(z.stream().map(ZipEntry::getName).sorted().toList());
        }
    }

    static void sparseFile() throws Exception {
        try (RandomAccessFile f = new RandomAccessFile("sparse", "rw")) {
            f.seek(1_000_000);
            f.write(1);
            f.seek(999_999);
            print(f.length() + " " + f.read() + " " + f.read() + " " + f.read());
        }
    }

    static void preallocated() throws Exception {
        try (RandomAccessFile f = new RandomAccessFile("pre", "rw")) {
            f.setLength(100);
            f.writeUTF("head");
            print(f.getFilePointer() + " " + f.length());
            f.setLength(3);
            print(f.getFilePointer() + " " + f.length());
            attempt("readUTF", () -> {
                f.seek(0);
                f.readUTF();
            });
        }
    }

    static void scatterGather() throws Exception {
        try (FileChannel c = FileChannel.open(Path.of("v"), CREATE, READ, WRITE)) {
            print(c.write(new ByteBuffer[] {ByteBuffer.wrap("head".getBytes()), ByteBuffer.wrap("body".getBytes())}));
            ByteBuffer a = ByteBuffer.allocate(3);
            ByteBuffer b = ByteBuffer.allocateDirect(9);
            c.position(0);
            print(c.read(new ByteBuffer[] {a, b}) + " " + b.position());
        }
    }

    static void transfer() throws Exception {
        Files.writeString(Path.of("from"), "0123456789");
        try (FileChannel a = FileChannel.open(Path.of("from"));
                FileChannel b = FileChannel.open(Path.of("to"), CREATE, WRITE)) {
            print(a.transferTo(2, 100, b) + " " + b.position());
            print(b.transferFrom(a, 8, 4) + " " + a.position());
        }
        print(Files.readString(Path.of("to")));
    }

    static void retentionByAge() throws Exception {
        for (int i = 0; i < 4; i++) {
            Path p = Files.createFile(Path.of("s" + i));
            Files.setLastModifiedTime(p, FileTime.fromMillis(System.currentTimeMillis() - i * 3_600_000L));
        }
        long limit = System.currentTimeMillis() - 5_400_000;
        File[] old = new File(".").getAbsoluteFile().listFiles(f -> f.lastModified() < limit);
        print(Arrays.stream(old).map(File::getName).sorted().toList());
    }

    static void lockTwice() throws Exception {
        try (FileChannel a = FileChannel.open(Path.of("LOCK"), CREATE, WRITE);
                FileChannel b = FileChannel.open(Path.of("LOCK"), WRITE)) {
            FileLock head = a.lock(0, 10, false);
            result("overlap", () -> b.tryLock(5, 10, false));
            result("beside", () -> b.tryLock(10, 5, false).isValid());
            head.close();
            result("free", () -> b.tryLock(5, 5, false) != null);
            attempt("shared", () -> b.lock(100, 1, true));
        }
    }

    static void fullOfHandles() throws Exception {
        List<Closeable> open = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            open.add(new FileOutputStream("f" + i % 10, true));
        }
        for (Closeable c : open) {
            c.close();
        }
        attempt("write after close", () -> ((OutputStream) open.get(0)).write(1));
        print(new File(".").getAbsoluteFile().list().length);
    }

    static void asynchronousFile() throws Exception {
        try (AsynchronousFileChannel c = AsynchronousFileChannel.open(Path.of("async"), CREATE, READ, WRITE)) {
            print(c.write(ByteBuffer.wrap("hello".getBytes()), 3).get());
            ByteBuffer b = ByteBuffer.allocate(10);
            CompletableFuture<Integer> read = new CompletableFuture<>();
            c.read(b, 0, "x", new CompletionHandler<Integer, String>() {
                public void completed(Integer n, String a) {
                    read.complete(n);
                }

                public void failed(Throwable t, String a) {
                    read.completeExceptionally(t);
                }
            });
            print(read.get(1, TimeUnit.SECONDS) + " " + c.size());
            c.force(true);
            print(c.read(b.clear(), 100).get());
        }
    }

    static void watchedFolder() throws Exception {
        Path dir = Files.createDirectory(Path.of("conf"));
        try (WatchService w = FileSystems.getDefault().newWatchService()) {
            WatchKey key = dir.register(w, StandardWatchEventKinds.ENTRY_CREATE, StandardWatchEventKinds.ENTRY_DELETE);
            result("quiet", () -> w.poll(50, TimeUnit.MILLISECONDS));
            start(() -> {
                sleep(50);
                Files.createFile(dir.resolve("a"));
            });
            WatchKey got = w.poll(5, TimeUnit.SECONDS);
            got.pollEvents().forEach(e -> print(e.kind() + " " + e.context() + " " + e.count()));
            print((got == key) + " " + got.reset() + " " + got.watchable());
            Files.delete(dir.resolve("a"));
            w.take().pollEvents().forEach(e -> print(e.kind() + " " + e.context()));
            key.cancel();
            print(key.isValid());
        }
        attempt("closed", () -> FileSystems.getDefault().newWatchService().close());
    }

    static void symbolicLinks() throws Exception {
        Files.createDirectories(Path.of("releases/1"));
        Files.writeString(Path.of("releases/1/app"), "one");
        Path current = Files.createSymbolicLink(Path.of("current"), Path.of("releases/1"));
        print(Files.readString(current.resolve("app")) + " " + Files.isSymbolicLink(current) + " "
                + Files.readSymbolicLink(current) + " " + Files.isDirectory(current) + " "
                + Files.isDirectory(current, LinkOption.NOFOLLOW_LINKS));
        Files.createDirectory(Path.of("releases/2"));
        Path next = Files.createSymbolicLink(Path.of("next"), Path.of("releases/2"));
        Files.move(next, current, StandardCopyOption.ATOMIC_MOVE);
        print(Files.readSymbolicLink(current) + " " + Files.exists(current.resolve("app")));
        Files.delete(current);
        print(Files.exists(Path.of("releases/2")) + " " + Files.exists(current, LinkOption.NOFOLLOW_LINKS));
        Path dead = Files.createSymbolicLink(Path.of("dead"), Path.of("nowhere"));
        print(Files.exists(dead) + " " + Files.exists(dead, LinkOption.NOFOLLOW_LINKS));
        attempt("read dead", () -> Files.readString(dead));
        attempt("loop", () -> {
            Files.createSymbolicLink(Path.of("l1"), Path.of("l2"));
            Files.createSymbolicLink(Path.of("l2"), Path.of("l1"));
            Files.readString(Path.of("l1"));
        });
    }
}

package comparison;

import static comparison.Steps.*;
import static java.nio.file.StandardOpenOption.*;

import java.io.*;
import java.nio.*;
import java.nio.channels.*;
import java.nio.file.*;
import java.nio.file.attribute.*;
import java.util.*;

/** Files and folders. */
public final class Storage {
    private Storage() {}

    public static void main(String... names) {
        run(Storage.class, names);
    }

    static Path path(String s) {
        return Path.of(s);
    }

    static void openFlags() throws Exception {
        Files.writeString(path("a"), "12345");
        Files.createDirectory(path("d"));
        attempt("CREATE_NEW", () -> FileChannel.open(path("a"), CREATE_NEW, WRITE));
        attempt("missing", () -> FileChannel.open(path("x"), READ));
        attempt("missing WRITE", () -> FileChannel.open(path("x"), WRITE));
        attempt("CREATE only with READ", () -> FileChannel.open(path("x"), CREATE, READ));
        attempt("READ+APPEND", () -> FileChannel.open(path("a"), READ, APPEND));
        attempt("APPEND+TRUNCATE", () -> FileChannel.open(path("a"), APPEND, TRUNCATE_EXISTING));
        attempt("READ+TRUNCATE", () -> FileChannel.open(path("a"), READ, TRUNCATE_EXISTING));
        print(Files.size(path("a")));
        attempt("dir READ", () -> FileChannel.open(path("d"), READ));
        attempt("dir WRITE", () -> FileChannel.open(path("d"), WRITE));
        attempt("dir CREATE_NEW", () -> FileChannel.open(path("d"), CREATE_NEW, WRITE));
        attempt("in missing dir", () -> FileChannel.open(path("m/x"), CREATE, WRITE));
        attempt("below a file", () -> FileChannel.open(path("a/x"), CREATE, WRITE));
        attempt("read below a file", () -> FileChannel.open(path("a/x"), READ));
        result("exists below a file", () -> Files.exists(path("a/x")));
        attempt("newOutputStream READ", () -> Files.newOutputStream(path("a"), READ));
        attempt("newInputStream WRITE", () -> Files.newInputStream(path("a"), WRITE));
        attempt("newInputStream missing", () -> Files.newInputStream(path("x")));
        attempt("newInputStream dir", () -> Files.newInputStream(path("d")).read());
        attempt("readAllBytes dir", () -> Files.readAllBytes(path("d")));
        attempt("write dir", () -> Files.writeString(path("d"), "x"));
    }

    static void javaIoErrors() throws Exception {
        new File("d").mkdir();
        attempt("FileInputStream", () -> new FileInputStream("x"));
        attempt("dir", () -> new FileInputStream("d"));
        attempt("FileOutputStream dir", () -> new FileOutputStream("d"));
        attempt("missing parent", () -> new FileOutputStream("m/x"));
        attempt("FileReader", () -> new FileReader("x"));
        attempt("RandomAccessFile r", () -> new RandomAccessFile("x", "r"));
        attempt("mode", () -> new RandomAccessFile("x", "q"));
        attempt("null", () -> new FileInputStream((String) null));
        attempt("empty", () -> new FileInputStream(""));
        attempt("nul", () -> new FileInputStream("a\0b"));
        attempt("path nul", () -> Path.of("a\0b"));
    }

    static void channelModes() throws Exception {
        Files.writeString(path("a"), "12345");
        var r = FileChannel.open(path("a"), READ);
        attempt("write", () -> r.write(ByteBuffer.allocate(1)));
        attempt("truncate", () -> r.truncate(1));
        var w = FileChannel.open(path("a"), WRITE);
        attempt("read", () -> w.read(ByteBuffer.allocate(1)));
        attempt("position -1", () -> r.position(-1));
        attempt("read at -1", () -> r.read(ByteBuffer.allocate(1), -1));
        attempt("truncate -1", () -> w.truncate(-1));
        r.position(10);
        print(r.read(ByteBuffer.allocate(1)) + " " + r.size());
        w.position(8);
        w.write(ByteBuffer.wrap(new byte[] {9}));
        print(r.size() + " " + Arrays.toString(Files.readAllBytes(path("a"))));
        w.truncate(20);
        print(w.size());
        w.truncate(3);
        print(w.size() + " " + w.position());
        r.close();
        attempt("closed", () -> r.read(ByteBuffer.allocate(1)));
        attempt("size closed", r::size);
        attempt("force closed", () -> r.force(true));
        result(
                "read 0 at end",
                () -> FileChannel.open(path("a"), READ).position(3).read(ByteBuffer.allocate(0)));
    }

    static void append() throws Exception {
        Files.writeString(path("a"), "123");
        var a = FileChannel.open(path("a"), APPEND);
        print("position " + a.position());
        a.write(ByteBuffer.wrap("4".getBytes()));
        print("position " + a.position());
        a.position(0);
        a.write(ByteBuffer.wrap("5".getBytes()));
        print(Files.readString(path("a")) + " " + a.position());
        a.write(ByteBuffer.wrap("6".getBytes()), 0);
        print(Files.readString(path("a")));
        a.truncate(1);
        a.write(ByteBuffer.wrap("7".getBytes()));
        print(Files.readString(path("a")));
        var f = new FileOutputStream("a", true);
        print("stream position " + f.getChannel().position());
        f.write('8');
        print(f.getChannel().position());
    }

    static void transfer() throws Exception {
        Files.writeString(path("a"), "12345");
        var a = FileChannel.open(path("a"), READ);
        var b = FileChannel.open(path("b"), CREATE, WRITE, READ);
        print(a.transferTo(1, 100, b) + " " + a.position() + " " + b.position());
        print(b.transferFrom(a, 10, 2) + " " + b.size());
        print(a.position(0).position() + " " + b.transferFrom(a, 1, 2) + " " + a.position() + " "
                + Files.readString(path("b")));
        ByteBuffer[] g = {ByteBuffer.allocate(2), ByteBuffer.allocate(2)};
        print(a.position(0).read(g));
        print(a.transferTo(99, 1, b));
    }

    static void locks() throws Exception {
        var a = FileChannel.open(path("a"), CREATE, READ, WRITE);
        FileLock l = a.lock();
        print(l.isValid() + " " + l.isShared() + " " + l.position() + " " + l.size() + " " + (l.channel() == a));
        attempt("overlap same channel", () -> a.tryLock());
        var b = FileChannel.open(path("a"), READ, WRITE);
        attempt("overlap other channel", () -> b.tryLock());
        attempt("lock other", () -> b.lock());
        l.release();
        print(l.isValid());
        FileLock s = a.tryLock(0, 5, true);
        print(s.isShared());
        result("other range", () -> b.tryLock(5, 5, false) != null);
        attempt("shared overlap", () -> b.tryLock(0, 5, true));
        a.close();
        print(s.isValid());
        attempt("release after close", s::release);
        var w = FileChannel.open(path("a"), WRITE);
        attempt("shared on write only", () -> w.lock(0, 1, true));
        var r = FileChannel.open(path("a"), READ);
        attempt("exclusive on read only", () -> r.lock());
        attempt("closed", () -> a.lock());
    }

    static void raf() throws Exception {
        try (var f = new RandomAccessFile("a", "rw")) {
            f.writeInt(5);
            f.writeUTF("hé");
            print(f.getFilePointer() + " " + f.length());
            f.seek(100);
            print(f.length() + " " + f.read());
            attempt("readInt", f::readInt);
            attempt("seek -1", () -> f.seek(-1));
            f.setLength(2);
            print(f.getFilePointer() + " " + f.length());
            f.seek(0);
            f.writeBytes("ab\ncd\r\nef");
            f.seek(0);
            print(f.readLine() + f.readLine() + f.readLine() + f.readLine());
            print(f.skipBytes(5));
        }
        var r = new RandomAccessFile("a", "r");
        attempt("write r", () -> r.write(1));
        attempt("setLength r", () -> r.setLength(1));
        r.close();
        attempt("closed", r::read);
        var s = new RandomAccessFile("a", "rws");
        s.write(1);
        print(s.getFD().valid());
        s.close();
        print(s.getFD().valid());
    }

    static void streams() throws Exception {
        Files.writeString(path("a"), "12345");
        var i = new FileInputStream("a");
        print(i.available() + " " + i.skip(2) + " " + i.available() + " "
                + i.getChannel().position());
        print("skip beyond " + i.skip(10) + " " + i.available() + " " + i.read());
        result("skip back", () -> i.skip(-12) + " " + i.read());
        print("mark " + i.markSupported());
        i.close();
        attempt("closed", i::read);
        attempt("close again", i::close);
        var o = new FileOutputStream("a");
        print(new File("a").length());
        o.write(new byte[3], 1, 2);
        o.close();
        attempt("closed", () -> o.write(1));
        attempt("bounds", () -> new FileOutputStream("b").write(new byte[1], 1, 5));
        attempt("sync closed", () -> o.getFD().sync());
        print(new FileInputStream("a").readAllBytes().length);
    }

    static void move() throws Exception {
        Files.writeString(path("a"), "a");
        Files.writeString(path("b"), "b");
        Files.createDirectories(path("d/e"));
        Files.createDirectory(path("empty"));
        attempt("onto existing", () -> Files.move(path("a"), path("b")));
        attempt("missing", () -> Files.move(path("x"), path("y")));
        attempt("missing onto existing", () -> Files.move(path("x"), path("b")));
        attempt("file over full dir", () -> Files.move(path("a"), path("d"), StandardCopyOption.REPLACE_EXISTING));
        attempt(
                "file over empty dir ATOMIC",
                () -> Files.move(path("a"), path("empty"), StandardCopyOption.ATOMIC_MOVE));
        attempt(
                "file over empty dir REPLACE",
                () -> Files.move(path("a"), path("empty"), StandardCopyOption.REPLACE_EXISTING));
        print(Files.isRegularFile(path("empty")) + " " + Files.exists(path("a")));
        attempt("dir over file ATOMIC", () -> Files.move(path("d"), path("b"), StandardCopyOption.ATOMIC_MOVE));
        print("b is dir " + Files.isDirectory(path("b")));
        attempt("dir into itself", () -> Files.move(path("d"), path("d/e/f")));
        attempt("into missing", () -> Files.move(path("b"), path("m/b")));
        attempt("onto itself", () -> Files.move(path("b"), path("b")));
        attempt("atomic replaces", () -> Files.move(path("empty"), path("b"), StandardCopyOption.ATOMIC_MOVE));
        attempt("COPY_ATTRIBUTES", () -> Files.move(path("b"), path("c"), StandardCopyOption.COPY_ATTRIBUTES));
        attempt("dir with content", () -> Files.move(path("d"), path("g")));
        print(Files.exists(path("g/e")));
    }

    static void renameTo() throws Exception {
        Files.writeString(path("a"), "a");
        Files.writeString(path("b"), "b");
        new File("d").mkdir();
        result("missing", () -> new File("x").renameTo(new File("y")));
        result("onto existing", () -> new File("a").renameTo(new File("b")));
        result("file onto dir", () -> new File("b").renameTo(new File("d")));
        result("dir onto file", () -> new File("d").renameTo(new File("b")));
        print(new File("b").isFile() + " " + new File("d").isDirectory());
    }

    static void delete() throws Exception {
        Files.createDirectories(path("d/e"));
        Files.writeString(path("a"), "abc");
        attempt("missing", () -> Files.delete(path("x")));
        attempt("full", () -> Files.delete(path("d")));
        result("File full", () -> new File("d").delete());
        result("File missing", () -> new File("x").delete());
        result("ifExists", () -> Files.deleteIfExists(path("x")));
        attempt("ifExists full", () -> Files.deleteIfExists(path("d")));
        var c = FileChannel.open(path("a"), READ, WRITE);
        Files.delete(path("a"));
        print("still " + c.size() + " " + c.read(ByteBuffer.allocate(9)));
        c.write(ByteBuffer.wrap(new byte[2]));
        print(c.size() + " " + Files.exists(path("a")));
        Files.writeString(path("a"), "new");
        c.write(ByteBuffer.wrap(new byte[9]), 0);
        print(Files.readString(path("a")));
        attempt("below a file", () -> Files.delete(path("a/x")));
    }

    static void renamedWhileOpen() throws Exception {
        Files.writeString(path("a"), "a");
        Files.writeString(path("b"), "old");
        var b = FileChannel.open(path("b"), READ);
        var a = FileChannel.open(path("a"), WRITE);
        Files.move(path("a"), path("b"), StandardCopyOption.ATOMIC_MOVE);
        a.write(ByteBuffer.wrap("zz".getBytes()));
        print(Files.readString(path("b")) + " " + b.size());
    }

    static void directories() throws Exception {
        Files.writeString(path("a"), "a");
        attempt("create existing", () -> {
            Files.createDirectory(path("d"));
            Files.createDirectory(path("d"));
        });
        attempt("over file", () -> Files.createDirectory(path("a")));
        attempt("missing parent", () -> Files.createDirectory(path("m/n")));
        attempt("createDirectories over file", () -> Files.createDirectories(path("a")));
        attempt("createDirectories below file", () -> Files.createDirectories(path("a/b")));
        attempt("createFile in missing", () -> Files.createFile(path("m/n")));
        result("mkdir", () -> new File("d").mkdir());
        result("mkdirs", () -> new File("p/q").mkdirs() + " " + new File("p/q").mkdirs());
        result("mkdir deep", () -> new File("z/y").mkdir());
        result("list of file", () -> new File("a").list());
        result("listFiles missing", () -> new File("x").listFiles());
        result("length of missing", () -> new File("x").length());
        result("createNewFile", () -> new File("a").createNewFile());
        attempt("createNewFile in missing", () -> new File("m/x").createNewFile());
        result("trailing slash", () -> Files.exists(path("d/")) + " " + new File("d/").exists());
        result("..", () -> Files.exists(path("d/../a")));
        result("missing/..", () -> Files.exists(path("nope/../a")));
        result("file/..", () -> Files.exists(path("a/../a")));
    }

    static void streamsOfDirectories() throws Exception {
        Files.createDirectories(path("d"));
        for (String s : List.of("b.txt", "a.txt", "c.log"))
            Files.createFile(path("d").resolve(s));
        attempt("on file", () -> Files.newDirectoryStream(path("d/a.txt")));
        attempt("missing", () -> Files.newDirectoryStream(path("x")));
        try (var s = Files.newDirectoryStream(path("d"), "*.txt")) {
            int n = 0;
            for (Path x : s) n++;
            print(n);
            attempt("twice", s::iterator);
        }
        try (var s = Files.newDirectoryStream(path("d"), "*.{txt,log}")) {
            int n = 0;
            for (Path x : s) n++;
            print(n);
        }
        attempt("bad glob", () -> Files.newDirectoryStream(path("d"), "{"));
        var c = Files.newDirectoryStream(path("d"));
        c.close();
        attempt("after close", c::iterator);
        attempt("list missing", () -> Files.list(path("x")));
        attempt("list file", () -> Files.list(path("d/a.txt")));
        attempt("walk missing", () -> Files.walk(path("x")));
        result("walk", () -> Files.walk(path("d")).sorted().map(Path::toString).toList());
        result("walk depth 0", () -> Files.walk(path("d"), 0).count());
        result(
                "find",
                () -> Files.find(path("d"), 5, (q, at) -> at.isRegularFile()).count());
        attempt("walk -1", () -> Files.walk(path("d"), -1));
        attempt("iterator.remove", () -> {
            try (var s = Files.newDirectoryStream(path("d"))) {
                var i = s.iterator();
                i.next();
                i.remove();
            }
        });
        var e = Files.newDirectoryStream(path("d")).iterator();
        while (e.hasNext()) e.next();
        attempt("next at end", e::next);
    }

    static void attributes() throws Exception {
        Files.writeString(path("a"), "abc");
        Files.setLastModifiedTime(path("a"), FileTime.fromMillis(5000));
        print(Files.getLastModifiedTime(path("a")) + " " + new File("a").lastModified());
        result("setLastModified", () -> new File("a").setLastModified(7000) + " " + new File("a").lastModified());
        var b = Files.readAttributes(path("a"), BasicFileAttributes.class);
        print(b.isRegularFile() + " " + b.size() + " " + b.isOther() + " " + (b.fileKey() != null));
        result(
                "posix",
                () -> Files.readAttributes(path("a"), PosixFileAttributes.class)
                                .permissions()
                                .size()
                        > 0);
        result("map", () -> Files.readAttributes(path("a"), "size,isDirectory"));
        result("getAttribute", () -> Files.getAttribute(path("a"), "size"));
        result("permissions", () -> Files.getPosixFilePermissions(path("a")).contains(PosixFilePermission.OWNER_READ));
        attempt(
                "setPosix",
                () -> Files.setPosixFilePermissions(path("a"), PosixFilePermissions.fromString("rw-------")));
        result("owner", () -> Files.getOwner(path("a")) != null);
        result(
                "view",
                () -> Files.getFileAttributeView(path("a"), BasicFileAttributeView.class)
                        .readAttributes()
                        .size());
        result("probe", () -> Files.probeContentType(path("a.txt")));
        result("store", () -> Files.getFileStore(path("a")).getUsableSpace() > 0);
        result("usable", () -> new File(".").getUsableSpace() > 0);
        result("setReadOnly", () -> new File("a").setReadOnly());
        result("setExecutable", () -> new File("a").setExecutable(true));
        result("canExecute dir", () -> new File(".").canExecute());
        attempt("size missing", () -> Files.size(path("x")));
        attempt("time missing", () -> Files.getLastModifiedTime(path("x")));
        result("isHidden", () -> Files.isHidden(path(".h")));
        result("isExecutable of a plain file", () -> Files.isExecutable(path("b")));
    }

    static void links() throws Exception {
        Files.writeString(path("a"), "abc");
        attempt("symlink", () -> Files.createSymbolicLink(path("s"), path("a")));
        result("read", () -> Files.readSymbolicLink(path("s")));
        attempt("hard", () -> Files.createLink(path("h"), path("a")));
        result("same", () -> Files.isSameFile(path("a"), path("h")));
    }

    static void sameFile() throws Exception {
        Files.writeString(path("a"), "abc");
        result("same", () -> Files.isSameFile(path("a"), path("./a")));
        attempt("missing", () -> Files.isSameFile(path("a"), path("x")));
        result("equal missing", () -> Files.isSameFile(path("x"), path("x")));
        result("mismatch", () -> Files.mismatch(path("a"), path("a")));
        attempt("real path", () -> path("x").toRealPath());
        result("absolute exists", () -> Files.exists(path("a").toAbsolutePath()));
        result("canonical", () -> new File("x/../a").getCanonicalFile().exists());
        result(
                "File.toPath",
                () -> new File("a").getAbsoluteFile().toPath().toFile().exists());
        result("cwd", () -> Path.of("").toAbsolutePath().equals(Path.of(System.getProperty("user.dir"))));
        result("cwd exists", () -> Files.isDirectory(Path.of(System.getProperty("user.dir"))));
        result("empty path", () -> Files.isDirectory(path("")));
        result("File empty", () -> new File("").exists());
    }

    static void watch() throws Exception {
        Files.createDirectory(path("d"));
        result("watch", () -> {
            WatchService w = FileSystems.getDefault().newWatchService();
            path("d").register(w, StandardWatchEventKinds.ENTRY_CREATE);
            Files.createFile(path("d/x"));
            WatchKey k = w.poll(3, java.util.concurrent.TimeUnit.SECONDS);
            return k == null ? null : k.pollEvents().get(0).context();
        });
    }

    static void temporary() throws Exception {
        Path t = Files.createTempFile("a", ".x");
        print(t.toString().startsWith(System.getProperty("java.io.tmpdir")) + " "
                + t.getFileName().toString().startsWith("a"));
        File f = File.createTempFile("abc", null);
        print(f.exists() + " " + f.getName().endsWith(".tmp"));
        attempt("short prefix", () -> File.createTempFile("a", null));
        f.deleteOnExit();
        Files.delete(t);
        f.delete();
        Path d = Files.createTempDirectory("q");
        print(Files.isDirectory(d));
        Files.delete(d);
        attempt("in missing", () -> Files.createTempFile(path("m"), "a", "b"));
    }

    static void mapped() throws Exception {
        Files.writeString(path("a"), "12345");
        var c = FileChannel.open(path("a"), READ, WRITE);
        var m = c.map(FileChannel.MapMode.READ_ONLY, 1, 3);
        print((char) m.get(0) + " " + m.isReadOnly() + " " + m.isDirect() + " " + m.capacity());
        attempt("put", () -> m.put(0, (byte) 1));
        attempt("beyond read only", () -> FileChannel.open(path("a"), READ).map(FileChannel.MapMode.READ_ONLY, 0, 100));
        var w = c.map(FileChannel.MapMode.READ_WRITE, 0, 10);
        print(c.size());
        w.put(0, (byte) 'x');
        print((char) Files.readAllBytes(path("a"))[0]);
        attempt(
                "rw on read channel",
                () -> FileChannel.open(path("a"), READ).map(FileChannel.MapMode.READ_WRITE, 0, 1));
        attempt("on write only", () -> FileChannel.open(path("a"), WRITE).map(FileChannel.MapMode.READ_WRITE, 0, 1));
        var q = c.map(FileChannel.MapMode.PRIVATE, 0, 2);
        q.put(0, (byte) 'p');
        print((char) Files.readAllBytes(path("a"))[0]);
        attempt("too big", () -> c.map(FileChannel.MapMode.READ_ONLY, 0, 1L << 32));
        c.close();
        print((char) w.get(0));
        attempt("force", w::force);
    }

    static void foldersForcedByThreads() throws Exception {
        Files.createDirectory(path("d"));
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            Path own = path("d/" + i);
            threads.add(start(() -> {
                for (int j = 0; j < 20; j++) {
                    Files.writeString(own, "" + j);
                    try (FileChannel folder = FileChannel.open(path("d"), READ)) {
                        folder.force(true);
                    }
                }
                Files.delete(own);
            }));
        }
        for (Thread each : threads) {
            each.join();
        }
        print("left " + path("d").toFile().list().length);
    }

    static void longNames() throws Exception {
        attempt("255", () -> Files.createFile(path("a".repeat(255))));
        attempt("256", () -> Files.createFile(path("a".repeat(256))));
        result("exists 256", () -> Files.exists(path("b".repeat(256))));
        attempt("File 256", () -> new FileOutputStream("b".repeat(256)));
        result("mkdir 256", () -> new File("b".repeat(256)).mkdir());
        attempt("path 5000", () -> Files.createFile(path("a/".repeat(2500) + "b")));
    }

    static void copy() throws Exception {
        Files.writeString(path("a"), "a");
        Files.createDirectories(path("d/e"));
        attempt("existing", () -> Files.copy(path("a"), path("d")));
        attempt("over full dir", () -> Files.copy(path("a"), path("d"), StandardCopyOption.REPLACE_EXISTING));
        attempt("missing", () -> Files.copy(path("x"), path("y")));
        attempt("dir", () -> Files.copy(path("d"), path("f")));
        print(Files.exists(path("f/e")));
        attempt("atomic", () -> Files.copy(path("a"), path("y"), StandardCopyOption.ATOMIC_MOVE));
        attempt("itself", () -> Files.copy(path("a"), path("a")));
        print(Files.copy(new ByteArrayInputStream(new byte[5]), path("s")));
        attempt("existing stream", () -> Files.copy(new ByteArrayInputStream(new byte[5]), path("s")));
        attempt("dir over empty dir", () -> {
            Files.createDirectory(path("g"));
            Files.copy(path("d"), path("g"), StandardCopyOption.REPLACE_EXISTING);
        });
    }

    static void interruptedFileChannel() throws Exception {
        var c = FileChannel.open(path("a"), CREATE, WRITE);
        Thread.currentThread().interrupt();
        attempt("write", () -> c.write(ByteBuffer.wrap(new byte[1])));
        print(c.isOpen() + " " + Thread.interrupted());
        attempt("after", () -> c.write(ByteBuffer.wrap(new byte[1])));
        Thread.currentThread().interrupt();
        attempt("stream", () -> {
            try (var o = new FileOutputStream("b")) {
                o.write(1);
            }
        });
        print(Thread.interrupted() + " " + new File("b").length());
    }

    static void order() throws Exception {
        Files.createDirectories(path("d"));
        Files.writeString(path("d/x"), "1");
        Files.writeString(path("file"), "1");
        attempt("CREATE_NEW on missing parent", () -> Files.createFile(path("m/x")));
        attempt("delete dir via stream while open", () -> {
            var c = FileChannel.open(path("d/x"), WRITE);
            Files.delete(path("d/x"));
            Files.delete(path("d"));
            c.write(ByteBuffer.allocate(1));
        });
        attempt("write below deleted", () -> Files.writeString(path("d/y"), ""));
        attempt("move into file", () -> Files.move(path("file"), path("file/x")));
        attempt("delete cwd", () -> Files.delete(path(".")));
    }

    static void readTruncate() throws Exception {
        Files.writeString(Path.of("a"), "data");
        try (var c = FileChannel.open(Path.of("a"), READ, TRUNCATE_EXISTING)) {
            print(c.size());
        }
        try (var c = FileChannel.open(Path.of("n"), READ, CREATE)) {
            print("created");
        } catch (IOException e) {
            print(e.getClass());
        }
    }

    static void lockFileGuard() throws Exception {
        Path q = Path.of("dir.lock");
        FileChannel a = FileChannel.open(q, CREATE, WRITE);
        print("first " + (a.tryLock() != null));
        FileChannel b = FileChannel.open(q, CREATE, WRITE);
        result("second store on the same folder", () -> b.tryLock() != null);
    }

    static void renameDirOverFile() throws Exception {
        new File("d").mkdir();
        Files.writeString(Path.of("precious"), "data");
        print(new File("d").renameTo(new File("precious")));
        result("content", () -> Files.readString(Path.of("precious")));
    }

    interface Positioned {
        long getFilePointer() throws IOException;
    }

    static class Inheriting extends RandomAccessFile implements Positioned {
        Inheriting(String name, String mode) throws IOException {
            super(name, mode);
        }
    }

    static final class Overriding extends RandomAccessFile {
        Overriding(String name, String mode) throws IOException {
            super(name, mode);
        }

        @Override
        public long getFilePointer() throws IOException {
            return 100 + super.getFilePointer();
        }
    }

    static void subclassOfAFile() throws Exception {
        Files.writeString(Path.of("a"), "data");
        for (String name : List.of("a", System.getProperty("java.home") + "/release")) {
            Inheriting inheriting = new Inheriting(name, "r");
            RandomAccessFile overriding = new Overriding(name, "r");
            inheriting.read();
            overriding.seek(2);
            print(inheriting.getFilePointer() + " " + ((Positioned) inheriting).getFilePointer() + " "
                    + ((RandomAccessFile) inheriting).getFilePointer() + " " + overriding.getFilePointer());
        }
    }

    static void nullDevice() throws Exception {
        File device = new File("/dev/null");
        try (var out = new FileOutputStream(device);
                var channel = FileChannel.open(device.toPath(), WRITE)) {
            out.write(new byte[10]);
            print(channel.write(ByteBuffer.allocate(5)) + " " + channel.size());
        }
        print(device.exists() + " " + device.isFile() + " " + Files.isRegularFile(device.toPath()) + " "
                + device.length() + " " + new FileInputStream(device).read());
    }

    static void defaultPoolOfAsynchronousFiles() throws Exception {
        try (var channel = AsynchronousFileChannel.open(Path.of("a"), CREATE, READ, WRITE)) {
            for (int i = 0; i < 3; i++) {
                print(channel.write(ByteBuffer.allocate(4), 4L * i).get() + " " + channel.size());
            }
        }
    }
}

package comparison;

import static comparison.Steps.*;
import static java.nio.file.StandardOpenOption.*;

import java.io.*;
import java.nio.channels.*;
import java.nio.charset.*;
import java.nio.file.*;
import java.util.*;

/** Files that classes of the JDK open themselves. */
public final class StorageInside {
    private StorageInside() {}

    public static void main(String... names) {
        run(StorageInside.class, names);
    }

    static Path path(String s) {
        return Path.of(s);
    }

    static void jdkWriters() throws Exception {
        attempt("PrintWriter(String)", () -> {
            try (var w = new PrintWriter("pw")) {
                w.print("x");
            }
            print(Files.readString(path("pw")));
        });
        attempt("PrintStream(File)", () -> {
            try (var w = new PrintStream(new File("ps"))) {
                w.print("x");
            }
            print(Files.readString(path("ps")));
        });
        attempt("Formatter", () -> {
            try (var w = new Formatter("fo")) {
                w.format("x");
            }
            print(Files.readString(path("fo")));
        });
        Files.writeString(path("in"), "7 8");
        attempt("Scanner(File)", () -> print(new Scanner(new File("in")).nextInt()));
        attempt("Scanner(Path)", () -> print(new Scanner(path("in")).nextInt()));
    }

    static void jdkZip() throws Exception {
        attempt("zip", () -> {
            try (var z = new java.util.zip.ZipOutputStream(new FileOutputStream("z.zip"))) {
                z.putNextEntry(new java.util.zip.ZipEntry("e"));
                z.write(5);
                z.closeEntry();
            }
            print(new File("z.zip").length() > 0);
        });
        attempt("ZipFile", () -> {
            try (var z = new java.util.zip.ZipFile("z.zip")) {
                print(z.size());
            }
        });
        attempt("zipfs", () -> {
            try (var z = FileSystems.newFileSystem(path("z.zip"))) {
                print(Files.readAllBytes(z.getPath("e")).length);
            }
        });
    }

    static void jdkOthers() throws Exception {
        Files.writeString(path("in"), "a=1\n");
        attempt("Properties", () -> {
            var q = new Properties();
            q.load(new FileReader("in"));
            print(q);
            try (var o = new FileOutputStream("out")) {
                q.store(o, null);
            }
        });
        attempt("log handler", () -> {
            var h = new java.util.logging.FileHandler("log.txt");
            h.publish(new java.util.logging.LogRecord(java.util.logging.Level.INFO, "m"));
            h.close();
            print(new File("log.txt").length() > 0);
        });
        attempt(
                "file URL",
                () -> print(
                        new String(new File("in").toURI().toURL().openStream().readAllBytes()).length()));
        attempt(
                "BodyPublisher.ofFile",
                () -> print(java.net.http.HttpRequest.BodyPublishers.ofFile(path("in"))
                        .contentLength()));
        attempt("lines", () -> print(Files.lines(path("in")).toList()));
        attempt("charset", () -> {
            Files.write(path("bad"), new byte[] {(byte) 0xff});
            Files.readString(path("bad"));
        });
        attempt("readAllLines bad", () -> Files.readAllLines(path("bad")));
        attempt("reader bad", () -> Files.newBufferedReader(path("bad")).readLine());
        attempt("writeString unmappable", () -> Files.writeString(path("u"), "é", StandardCharsets.US_ASCII));
        attempt(
                "provider",
                () -> path("in")
                        .getFileSystem()
                        .provider()
                        .newInputStream(path("in"))
                        .read());
        attempt(
                "File.toPath().toFile",
                () -> print(new File("in").toPath().toFile().length()));
        attempt("subclass of FileOutputStream", () -> {
            class F extends FileOutputStream {
                F() throws IOException {
                    super("sub");
                }
            }
            try (var f = new F()) {
                f.write(1);
            }
            print(new File("sub").length());
        });
        attempt("async file channel", () -> {
            try (var c = AsynchronousFileChannel.open(path("in"), READ)) {
                print(c.size());
            }
        });
        attempt(
                "ClassLoader resource",
                () -> print(StorageInside.class.getResourceAsStream("StorageInside.class") != null));
    }

    static void readsOutside() throws Exception {
        Files.writeString(Path.of("cfg.properties"), "a=1");
        result("Scanner", () -> new Scanner(new File("cfg.properties")).next());
        result(
                "URL",
                () -> new File("cfg.properties").toURI().toURL().openStream().read());
        result("etc", () -> new Scanner(new File("/etc/hostname")).hasNext());
        result("etc by Files", () -> Files.exists(Path.of("/etc/hostname")));
    }
}

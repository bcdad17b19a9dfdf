package comparison;

import static comparison.Steps.*;

import java.io.*;
import java.nio.*;
import java.nio.charset.*;
import java.nio.file.*;
import java.nio.file.attribute.*;
import java.text.*;
import java.util.*;
import java.util.jar.*;
import java.util.stream.*;
import javax.xml.parsers.*;

/** Files that the JDK itself reads and writes: configuration, archives, objects, documents. */
public final class Documents {
    private Documents() {}

    public static void main(String... names) {
        run(Documents.class, names);
    }

    static void propertiesFile() throws Exception {
        Properties p = new Properties();
        p.setProperty("port", "7000");
        p.setProperty("näme", "ü");
        try (OutputStream out = new FileOutputStream("a.properties")) {
            p.store(out, null);
        }
        Properties q = new Properties();
        try (Reader in = new FileReader("a.properties")) {
            q.load(in);
        }
        print(new TreeMap<>(q));
    }

    static void scanner() throws Exception {
        Files.writeString(Path.of("n"), "1 2 x\n3,5");
        try (Scanner s = new Scanner(new File("n"))) {
            print(s.nextInt() + s.nextInt() + " " + s.hasNextInt() + " " + s.next() + " "
                    + s.nextLine().isEmpty() + " " + s.nextLine());
            attempt("end", s::next);
        }
        try (Scanner s = new Scanner(Path.of("n"))) {
            print(s.tokens().toList());
        }
    }

    static void xml() throws Exception {
        Files.writeString(Path.of("a.xml"), "<a><b id='1'>text</b></a>");
        var d = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new File("a.xml"));
        print(d.getElementsByTagName("b").item(0).getTextContent());
        javax.xml.transform.TransformerFactory.newInstance()
                .newTransformer()
                .transform(
                        new javax.xml.transform.dom.DOMSource(d),
                        new javax.xml.transform.stream.StreamResult(new File("b.xml")));
        print(Files.readString(Path.of("b.xml")).contains("<b id=\"1\">text</b>"));
    }

    static void objects() throws Exception {
        record Point(int x, int y) implements Serializable {}
        try (ObjectOutputStream out = new ObjectOutputStream(new FileOutputStream("o"))) {
            out.writeObject(List.of(new Point(1, 2), java.time.Instant.EPOCH, Locale.GERMANY));
        }
        try (ObjectInputStream in = new ObjectInputStream(new FileInputStream("o"))) {
            print(in.readObject());
        }
        try (ObjectInputStream in = new ObjectInputStream(new FileInputStream("o"))) {
            in.setObjectInputFilter(ObjectInputFilter.Config.createFilter("!*"));
            attempt("filtered", in::readObject);
        }
    }

    static void jars() throws Exception {
        Manifest m = new Manifest();
        m.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        m.getMainAttributes().putValue("Main-Class", "x.Y");
        try (JarOutputStream out = new JarOutputStream(new FileOutputStream("a.jar"), m)) {
            out.putNextEntry(new JarEntry("data.txt"));
            out.write("in the jar".getBytes());
        }
        try (JarFile j = new JarFile("a.jar")) {
            print(j.getManifest().getMainAttributes().getValue("Main-Class") + " " + j.size());
        }
        try (var l = new java.net.URLClassLoader(
                new java.net.URL[] {new File("a.jar").toURI().toURL()})) {
            print(new String(l.getResourceAsStream("data.txt").readAllBytes()));
        }
    }

    static void randomAccessRecords() throws Exception {
        try (RandomAccessFile f = new RandomAccessFile("r", "rwd")) {
            for (int i = 0; i < 5; i++) {
                f.writeInt(i);
                f.writeDouble(i / 2.0);
            }
            f.seek(3 * 12);
            print(f.readInt() + " " + f.readDouble() + " " + f.getFilePointer());
            f.skipBytes(100);
            attempt("end", f::readInt);
        }
    }

    static void charsets() throws Exception {
        Files.write(Path.of("l"), new byte[] {'a', (byte) 0xFC});
        attempt("utf-8", () -> Files.readString(Path.of("l")));
        print(Files.readString(Path.of("l"), StandardCharsets.ISO_8859_1));
        print(new String(Files.readAllBytes(Path.of("l")), StandardCharsets.UTF_8).length());
        attempt("encode", () -> Files.writeString(Path.of("m"), "ü", StandardCharsets.US_ASCII));
        print(Charset.defaultCharset());
    }

    static void temporaryFiles() throws Exception {
        File f = File.createTempFile("abc", ".tmp");
        print(f.getName().startsWith("abc") + " " + f.length() + " "
                + f.getParent().equals(System.getProperty("java.io.tmpdir")));
        Path d = Files.createTempDirectory("dir");
        print(Files.isDirectory(d) + " " + PosixFilePermissions.toString(Files.getPosixFilePermissions(d)));
        print(f.delete() + " " + f.delete());
        f.deleteOnExit();
    }

    static void permissions() throws Exception {
        Path p = Files.createFile(
                Path.of("secret"), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        print(PosixFilePermissions.toString(Files.getPosixFilePermissions(p)));
        Files.setPosixFilePermissions(p, PosixFilePermissions.fromString("r-xr-x---"));
        print(Files.isExecutable(p) + " " + p.toFile().canExecute());
        p.toFile().setWritable(true);
        print(PosixFilePermissions.toString(Files.getPosixFilePermissions(p)));
    }

    static void tree() throws Exception {
        Files.createDirectories(Path.of("t/a/b"));
        Files.writeString(Path.of("t/a/x"), "1");
        Files.writeString(Path.of("t/a/b/y"), "22");
        try (Stream<Path> s = Files.find(Path.of("t"), 9, (p, a) -> a.isRegularFile())) {
            print(s.map(Path::toString).sorted().toList());
        }
        try (DirectoryStream<Path> s = Files.newDirectoryStream(Path.of("t/a"), "[xb]")) {
            print(StreamSupport.stream(s.spliterator(), false)
                    .map(Path::toString)
                    .sorted()
                    .toList());
        }
        attempt("not empty", () -> Files.delete(Path.of("t")));
        try (Stream<Path> s = Files.walk(Path.of("t"))) {
            s.sorted(Comparator.reverseOrder()).forEach(p -> p.toFile().delete());
        }
        print(Files.exists(Path.of("t")));
    }

    static void resourceBundles() throws Exception {
        Files.writeString(Path.of("m.properties"), "hello=hi");
        Files.writeString(Path.of("m_de.properties"), "hello=hallo");
        try (var l = new java.net.URLClassLoader(
                new java.net.URL[] {new File(".").getAbsoluteFile().toURI().toURL()})) {
            print(ResourceBundle.getBundle("m", Locale.GERMANY, l).getString("hello"));
            print(ResourceBundle.getBundle("m", Locale.ROOT, l).getString("hello"));
        }
    }

    static void formats() throws Exception {
        print(NumberFormat.getInstance(Locale.US).format(1234567.891) + " " + new DecimalFormat("0.00").format(2.345));
        print(MessageFormat.format("{0} of {1,number,integer}", "a", 1000));
        print(new SimpleDateFormat("yyyy-MM-dd HH:mm z", Locale.US)
                .format(new Date(0))
                .length());
        print(String.format(Locale.US, "%,d %5.1f|%-4s|%x", 12345, 3.14159, "ab", 255));
    }

    static void pipedWriters() throws Exception {
        PipedReader r = new PipedReader(10);
        PipedWriter w = new PipedWriter(r);
        start(() -> {
            w.write("a text that is longer than the pipe");
            w.close();
        });
        print(new BufferedReader(r).readLine());
        attempt("write", () -> w.write('x'));
    }

    static void printStreams() throws Exception {
        try (PrintStream p = new PrintStream("p", StandardCharsets.UTF_8)) {
            p.printf("%d%n", 5);
            p.append("x").println(true);
        }
        print(Files.readAllLines(Path.of("p")));
        PrintWriter w = new PrintWriter(new FileWriter("q"));
        w.println("buffered");
        print(new File("q").length());
        w.close();
        w.println("lost");
        print(w.checkError() + " " + new File("q").length());
    }

    static void byteBuffers() {
        ByteBuffer b = ByteBuffer.allocateDirect(16).order(ByteOrder.LITTLE_ENDIAN);
        b.putInt(1).putShort((short) 2).put("abc".getBytes()).flip();
        print(b + " " + b.get(0) + " "
                + b.slice(4, 2).order(ByteOrder.LITTLE_ENDIAN).getShort());
        attempt("underflow", () -> b.position(8).getInt());
    }

    static void diskIsFullOrReadOnly() throws Exception {
        attempt("missing folder", () -> new FileOutputStream("no/such"));
        attempt("folder", () -> Files.newOutputStream(Files.createDirectory(Path.of("d"))));
        attempt("existing", () -> Files.createDirectory(Path.of("d")));
        attempt("name", () -> Files.createFile(Path.of("x".repeat(300))));
        print(Files.getFileStore(Path.of(".")).getUsableSpace() > 0);
    }
}

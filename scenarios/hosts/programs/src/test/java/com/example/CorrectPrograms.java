package com.example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.CRC32;

/**
 * Small servers that are correct by construction, so a failed run is a defect of the simulator. Each has a parameter that leaves out one
 * necessary step. After a disk error, a server exits and recovers, because it cannot know what the disk holds.
 */
final class CorrectPrograms {
    static final int PORT = 7000;
    static final int MAX_ECHO_BYTES = 100_000;

    /** The last byte of an echo, which a request never contains. */
    static final byte END = -1;

    private CorrectPrograms() {}

    private interface DiskWork {
        void run() throws IOException;
    }

    private static void orExit(DiskWork work) {
        try {
            work.run();
        } catch (IOException failed) {
            System.out.println("exiting after " + failed);
            Runtime.getRuntime().halt(1);
        }
    }

    private static void write(FileChannel file, String text) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(UTF_8));
        while (bytes.hasRemaining()) {
            file.write(bytes);
        }
    }

    private static void replace(Path file, String text, boolean syncsDirectory) throws IOException {
        Path temporary = Path.of(file + ".tmp");
        try (FileChannel out = FileChannel.open(temporary, CREATE, WRITE, TRUNCATE_EXISTING)) {
            write(out, text);
            out.force(true);
        }
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        if (syncsDirectory) {
            try (FileChannel directory = FileChannel.open(Path.of("."), READ)) {
                directory.force(true);
            }
        }
    }

    private static List<String> lines(Path file) throws IOException {
        // A torn write can leave bytes that are not UTF-8, which Files.readString would reject.
        return Files.notExists(file)
                ? List.of()
                : new String(Files.readAllBytes(file), UTF_8).lines().toList();
    }

    /** A map that survives crashes. */
    private abstract static class Table {
        final Map<String, String> values = new TreeMap<>();

        abstract void put(String key, String value);
    }

    /** A table that replaces its file atomically for each change. */
    private static final class Snapshot extends Table {
        private final Path file = Path.of("snapshot");
        private final boolean syncsDirectory;

        Snapshot(boolean syncsDirectory) {
            this.syncsDirectory = syncsDirectory;
            orExit(() -> lines(file).stream()
                    .map(line -> line.split(" ", -1))
                    .forEach(words -> values.put(words[0], words[1])));
            // The last process may have died before its rename was durable.
            save();
        }

        private void save() {
            String text = values.entrySet().stream()
                    .map(each -> each.getKey() + " " + each.getValue() + "\n")
                    .collect(Collectors.joining());
            orExit(() -> replace(file, text, syncsDirectory));
        }

        @Override
        void put(String key, String value) {
            values.put(key, value);
            save();
        }
    }

    /** A table with a write-ahead log, which ends at the first record with a wrong checksum. */
    private static final class Log extends Table {
        private final Path file = Path.of("log");
        private final boolean syncs;

        Log(boolean syncs) {
            this.syncs = syncs;
            orExit(() -> {
                StringBuilder intact = new StringBuilder();
                for (String line : lines(file)) {
                    String[] words = line.split(" ", -1);
                    if (words.length != 3 || !record(words[0], words[1]).equals(line + "\n")) {
                        break;
                    }
                    values.put(words[0], words[1]);
                    intact.append(line).append('\n');
                }
                // Records can be readable but not durable, and a sync that has failed once does not write them again.
                replace(file, intact.toString(), /* syncsDirectory= */ true);
            });
        }

        private static String record(String key, String value) {
            CRC32 checksum = new CRC32();
            checksum.update((key + " " + value).getBytes(UTF_8));
            return key + " " + value + " " + checksum.getValue() + "\n";
        }

        @Override
        void put(String key, String value) {
            orExit(() -> {
                try (FileChannel out = FileChannel.open(file, WRITE, APPEND)) {
                    write(out, record(key, value));
                    if (syncs) {
                        out.force(false);
                    }
                }
            });
            values.put(key, value);
        }
    }

    private static void registers(Table table) throws IOException {
        LineServer.serve(PORT, words -> {
            synchronized (table) {
                if (words[0].equals("write")) {
                    table.put(words[1], words[2]);
                }
                return table.values.getOrDefault(words[1], "-");
            }
        });
    }

    /** Serves registers from a file that is replaced atomically. */
    static void atomicReplace(boolean syncsDirectory) throws IOException {
        registers(new Snapshot(syncsDirectory));
    }

    /** Serves registers from a write-ahead log. */
    static void writeAheadLog(boolean syncs) throws IOException {
        registers(new Log(syncs));
    }

    /** Serves {@code acquire CLIENT} and {@code release CLIENT}. The lock has no lease, so its safety does not depend on clocks. */
    static void lock(boolean isAtomic) throws IOException {
        Table table = new Log(/* syncs= */ true);
        LineServer.serve(PORT, words -> {
            synchronized (isAtomic ? table : words) {
                String holder = table.values.getOrDefault("holder", "-");
                boolean isAvailable = holder.equals("-") || holder.equals(words[1]);
                if (isAvailable) {
                    synchronized (table) {
                        table.put("holder", words[0].equals("acquire") ? words[1] : "-");
                    }
                }
                return Boolean.toString(isAvailable);
            }
        });
    }

    /** Serves {@code add KEY NUMBER} and {@code read}. It stores a number only once for each idempotency key. */
    static void orders() throws IOException {
        Table table = new Log(/* syncs= */ true);
        LineServer.serve(PORT, words -> {
            synchronized (table) {
                if (words[0].equals("read")) {
                    return String.join(" ", table.values.values()) + ".";
                }
                if (!table.values.containsKey(words[1])) {
                    table.put(words[1], words[2]);
                }
                return ".";
            }
        });
    }

    /** Reads each request until the client shuts down its output, and sends it back, followed by {@link #END}. */
    static void echo(boolean readsToTheEnd) throws IOException {
        try (ServerSocketChannel listener = ServerSocketChannel.open().bind(new InetSocketAddress(PORT))) {
            while (true) {
                SocketChannel client = listener.accept();
                new Thread(() -> echo(client, readsToTheEnd)).start();
            }
        }
    }

    private static void echo(SocketChannel client, boolean readsToTheEnd) {
        try (client) {
            ByteBuffer[] request = {ByteBuffer.allocate(10_000), ByteBuffer.allocate(MAX_ECHO_BYTES)};
            long count = client.read(request);
            while (count >= 0 && readsToTheEnd) {
                count = client.read(request);
            }
            ByteBuffer[] response = {request[0].flip(), request[1].flip(), ByteBuffer.wrap(new byte[] {END})};
            while (response[2].hasRemaining()) {
                client.write(response);
            }
        } catch (IOException broken) {
            // The client connects again.
        }
    }
}

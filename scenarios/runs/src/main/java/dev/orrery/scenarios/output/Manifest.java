package dev.orrery.scenarios.output;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The list of the files that Orrery wrote in a directory, with one line for each file: its checksum, its kind and its name. An open
 * manifest is locked, so processes take turns to change the directory.
 *
 * <p>A line applies only while the file has that checksum. Outdated lines are therefore harmless, and new lines can be added before
 * their files are in place.
 */
final class Manifest implements AutoCloseable {
    static final String NAME = ".orrery-files";

    private static final String HEADER =
            "# orrery-files v1: Orrery wrote these files, and may replace them unless they have changed.\n";

    /** A file that Orrery wrote. The name is relative to the directory, with slashes. */
    record Line(String checksum, String kind, String name) {}

    private final @Nullable FileChannel channel;
    private final List<Line> lines = new ArrayList<>();

    private Manifest(@Nullable FileChannel channel) {
        this.channel = channel;
    }

    /** Opens and locks a directory's manifest. If it is missing and not created, or belongs to another user, nothing is recorded. */
    static Manifest open(Path directory, boolean create) throws IOException {
        Path file = directory.resolve(NAME);
        boolean exists = Files.exists(file);
        if (exists ? !Files.isWritable(file) : !create) {
            return new Manifest(null);
        }
        // In /tmp, Linux rejects CREATE for another user's file.
        FileChannel channel = FileChannel.open(
                file,
                exists ? StandardOpenOption.WRITE : StandardOpenOption.CREATE,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                LinkOption.NOFOLLOW_LINKS);
        try {
            lock(channel);
            Manifest manifest = new Manifest(channel);
            manifest.parse(Channels.newInputStream(channel).readAllBytes());
            return manifest;
        } catch (IOException failed) {
            channel.close();
            throw failed;
        }
    }

    /** Returns whether a directory's manifest lists a file with its current content. This needs no right to write. */
    static boolean records(Path directory, String name) throws IOException {
        Manifest manifest = new Manifest(null);
        if (Files.isRegularFile(directory.resolve(NAME))) {
            manifest.parse(Files.readAllBytes(directory.resolve(NAME)));
        }
        manifest.lines.removeIf(line -> !line.name().equals(name));
        String checksum = manifest.lines.isEmpty() ? "" : checksum(directory.resolve(name));
        return manifest.lines.stream().anyMatch(line -> line.checksum().equals(checksum));
    }

    private static void lock(FileChannel channel) {
        try {
            channel.lock();
        } catch (IOException noLocks) {
            // Some network file systems have no locks. One command at a time still works there.
        }
    }

    private void parse(byte[] content) {
        new String(content, StandardCharsets.UTF_8).lines().forEach(this::parseLine);
    }

    private void parseLine(String line) {
        String[] fields = line.split("\t", -1);
        // A directory may come from someone else, so a name must not lead out of it.
        if (fields.length >= 3 && fields[2].matches("(\\w[\\w.-]*/)*[^/\\\\\\x00]+")) {
            lines.add(new Line(fields[0], fields[1], fields[2]));
        }
    }

    /** Returns a file's size and CRC-32. */
    static String checksum(Path file) throws IOException {
        try (CheckedInputStream in = new CheckedInputStream(Files.newInputStream(file), new CRC32())) {
            long size = in.transferTo(OutputStream.nullOutputStream());
            return size + ":" + Long.toHexString(in.getChecksum().getValue());
        }
    }

    List<Line> lines() {
        return List.copyOf(lines);
    }

    /** Adds lines for files that are about to be moved into place. */
    void add(List<Line> added) throws IOException {
        if (channel != null) {
            // The line break ends a line that a full disk has cut short.
            write(channel, channel.size() == 0 ? HEADER : "\n", added);
        }
    }

    /** Removes the lines of replaced and deleted files. The manifest only shrinks, so this needs no free space. */
    void compact(Path directory, List<Line> added) throws IOException {
        if (channel != null) {
            Set<String> names = added.stream().map(Line::name).collect(Collectors.toSet());
            lines.removeIf(line -> names.contains(line.name()) || Files.notExists(directory.resolve(line.name())));
            lines.addAll(added);
            write(channel.position(0), HEADER, lines);
            channel.truncate(channel.position());
        }
    }

    private static void write(FileChannel channel, String start, List<Line> lines) throws IOException {
        StringBuilder text = new StringBuilder(start);
        lines.forEach(line -> text.append(String.join("\t", line.checksum(), line.kind(), line.name()))
                .append('\n'));
        Channels.newOutputStream(channel).write(text.toString().getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() throws IOException {
        if (channel != null) {
            channel.close();
        }
    }
}

package dev.orrery.scenarios.start;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The class-data archive of one jar and one Java, which halves the time that a start takes. Its file is named {@code KEY-SIZE.jsa}, by their
 * paths and by the size of the jar, since the jars of all releases have the same date.
 *
 * <p>A corrupt archive would crash the JVM, so each start verifies its checksums. An archive that the JVM rejects is replaced. If no archive
 * can be created, the file {@code KEY-SIZE.jsa.failed} prevents another attempt for a day.
 *
 * <p>It is a static archive, which can join the classes of several commands. If the path of the jar has a space in it, JDK 17 takes only its own
 * classes from the archive.
 */
public final class ClassArchive {
    /** The commands whose classes are archived. */
    private static final List<String> COMMANDS = List.of(
            "--help",
            "run raft-leader-isolated --seed 1 --charts --out runs",
            "sweep raft-leader-isolated --seeds 2 --out runs",
            "report access.log --out latency",
            "validate raft-leader-isolated",
            "list systems",
            "explain workload.rate",
            "schema");

    /** The content of {@code access.log}. */
    private static final String LOG =
            "192.0.2.1 - - [04/Mar/2026:09:00:00 +0000] \"GET / HTTP/1.1\" 200 9 rt=0.010 ua=192.0.2.2:80\n";

    /** The packages whose classes are archived, too: those of servers in WebAssembly, whose commands need a program. */
    private static final Pattern ALSO = Pattern.compile("(dev/orrery|com/dylibso/chicory/(wasm|runtime))/.*\\.class");

    private static final int MAX_AGE_DAYS = 30;

    private static final String FAILED = ".failed";

    private ClassArchive() {}

    /** Returns the file for the archive of this process, which may not exist yet; null if there is no place to write it. */
    static @Nullable File place() {
        String cache = System.getenv("XDG_CACHE_HOME");
        String home = System.getenv("HOME");
        if (cache == null || !cache.startsWith("/")) {
            if (home == null || !new File(home).isDirectory()) {
                return null;
            }
            cache = home + "/.cache";
        }
        String key = Start.jar() + "\n" + Start.java() + "\n" + System.getProperty("java.version");
        return new File(
                cache,
                "orrery/" + Integer.toUnsignedString(key.hashCode()) + "-"
                        + Start.jar().length() + ".jsa");
    }

    /** Returns whether an archive exists for the current jar. The JVM may still reject it. */
    static boolean isUpToDate(File archive) {
        return archive.lastModified() > Start.jar().lastModified() && archive.length() > 0;
    }

    /** Returns the JVM options that use an archive. The launcher has the same options. */
    static List<String> options(File archive) {
        return List.of("-XX:SharedArchiveFile=" + archive, "-XX:+VerifySharedSpaces");
    }

    /**
     * Schedules the creation of the archive, unless this JVM uses it. The work starts in the background when this process ends, so that
     * the command has the CPUs to itself.
     */
    static void maintain(File archive) {
        boolean isInUse =
                isUpToDate(archive) && System.getProperty("java.vm.info", "").contains("sharing");
        long failedAt = new File(archive + FAILED).lastModified();
        boolean hasJustFailed = failedAt > Start.jar().lastModified()
                && System.currentTimeMillis() - failedAt < Duration.ofDays(1).toMillis();
        if (!isInUse && !hasJustFailed) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> beginToCreate(archive.toPath()), "archive"));
        }
    }

    private static void beginToCreate(Path archive) {
        try {
            Path cache = Files.createDirectories(
                    archive.toAbsolutePath().getParent(),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            if (Files.isWritable(cache)) {
                ProcessBuilder creator = java(
                        cache,
                        ClassArchive.class.getName(),
                        archive.toAbsolutePath().toString());
                if (new File("/usr/bin/nice").canExecute()) {
                    creator.command().add(0, "/usr/bin/nice");
                }
                creator.start();
            }
        } catch (IOException | UnsupportedOperationException noPlace) {
            // The program only starts more slowly without an archive.
        }
    }

    /**
     * Creates an archive, unless it is valid or another process is creating it.
     *
     * @param args the absolute path of the archive
     */
    public static void main(String[] args) throws IOException, InterruptedException {
        Path archive = Path.of(args[0]);
        Path lock = Path.of(archive + ".lock");
        try (FileChannel locked = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (locked.tryLock() == null) {
                return;
            }
            Path work = Files.createTempDirectory(archive.getParent(), "work-");
            try {
                // The user's JVM options, such as -Xshare:off, can make a JVM reject a valid archive.
                if (isUpToDate(archive.toFile()) && isAccepted(archive, work)) {
                    return;
                }
                // The archive is as old as this moment: a jar that is built meanwhile is then newer.
                FileTime begun = Files.getLastModifiedTime(work);
                Path created = create(work);
                if (isAccepted(created, work)) {
                    Files.move(Files.setLastModifiedTime(created, begun), archive, StandardCopyOption.ATOMIC_MOVE);
                } else {
                    Files.deleteIfExists(archive);
                    Files.writeString(Path.of(archive + FAILED), "This JVM could not create a class archive.\n");
                }
                removeOthers(archive, begun);
            } finally {
                delete(work);
                Files.deleteIfExists(lock);
            }
        }
    }

    private static Path create(Path work) throws IOException, InterruptedException {
        List<String> classes = new ArrayList<>();
        Files.writeString(work.resolve("access.log"), LOG);
        for (String command : COMMANDS) {
            ProcessBuilder recording =
                    java(work, "-XX:DumpLoadedClassList=loaded", "-Dorrery.archive=", Start.class.getName());
            recording.command().addAll(List.of(command.split(" ", -1)));
            recording.start().waitFor();
            Path loaded = work.resolve("loaded");
            List<String> lines = Files.exists(loaded) ? archivable(Files.readAllLines(loaded)) : List.of();
            // Not a set: a method reference that occurs twice in a class needs its line twice.
            Set<String> known = new HashSet<>(classes);
            lines.stream().filter(line -> !known.contains(line)).forEach(classes::add);
        }
        try (JarFile jar = new JarFile(Start.jar())) {
            Set<String> known = new HashSet<>(classes);
            jar.stream()
                    .map(JarEntry::getName)
                    .filter(ALSO.asMatchPredicate())
                    .map(name -> name.replace(".class", ""))
                    .filter(name -> !known.contains(name))
                    .forEach(classes::add);
        }
        Files.write(work.resolve("classes"), classes);
        java(work, "-Xshare:dump", "-XX:SharedClassListFile=classes", "-XX:SharedArchiveFile=archive")
                .start()
                .waitFor();
        return work.resolve("archive");
    }

    private static boolean isAccepted(Path archive, Path work) throws IOException, InterruptedException {
        ProcessBuilder check = java(work, "-Xshare:on", "-version");
        check.command().addAll(1, options(archive.toFile()));
        return Files.exists(archive) && check.start().waitFor() == 0;
    }

    /**
     * Returns the lines of a recording without their numbers, which differ between recordings.
     */
    private static List<String> archivable(List<String> lines) {
        return lines.stream().map(line -> line.replaceFirst(" id: .*", "")).toList();
    }

    /** Removes the archives of earlier jars at the same path, and all that is old. */
    private static void removeOthers(Path archive, FileTime now) throws IOException {
        String key = archive.getFileName().toString().replaceFirst("-.*", "-");
        FileTime old = FileTime.from(now.toInstant().minus(Duration.ofDays(MAX_AGE_DAYS)));
        try (Stream<Path> files = Files.list(archive.getParent())) {
            for (Path file : files.filter(each -> !each.equals(archive)).toList()) {
                String name = file.getFileName().toString();
                boolean isReplaced = name.startsWith(key) && name.endsWith(".jsa");
                boolean isOwn = name.contains(".jsa") || name.startsWith("work-");
                if (isReplaced || (isOwn && Files.getLastModifiedTime(file).compareTo(old) < 0)) {
                    delete(file);
                }
            }
        }
    }

    /** Returns a quiet Java with the jar, with the properties that the launcher gave to this one, and without the user's options. */
    private static ProcessBuilder java(Path folder, String... arguments) {
        List<String> command = new ArrayList<>(List.of(Start.java(), "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData"));
        for (String property : List.of("orrery.command", "orrery.terminal")) {
            if (System.getProperty(property) != null) {
                command.add("-D" + property + "=" + System.getProperty(property));
            }
        }
        command.addAll(List.of("-cp", Start.jar().getPath()));
        command.addAll(List.of(arguments));
        ProcessBuilder java = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectOutput(Redirect.DISCARD)
                .redirectError(Redirect.DISCARD);
        java.environment().keySet().removeAll(Start.VARIABLES_WITH_OPTIONS);
        return java;
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}

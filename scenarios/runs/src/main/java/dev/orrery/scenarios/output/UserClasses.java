package dev.orrery.scenarios.output;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.Project;
import dev.orrery.sim.check.Check;
import java.io.File;
import java.io.IOException;
import java.net.URLClassLoader;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipFile;

/** The classes and resources that the user has added to the class path. */
final class UserClasses {
    /** The library that runs the user's Java applications as a system. */
    private static final Project PROGRAMS = new Project("dev.orrery.programs");

    private UserClasses() {}

    /** The checksum for this JVM, computed on first use. A later change of the files does not change the loaded classes. */
    static final class Loaded {
        static final String CHECKSUM = checksum(classPath(Thread.currentThread().getContextClassLoader()));

        private Loaded() {}
    }

    /** Returns where a loader finds systems and checks. A launcher such as spark-submit keeps them out of the JVM's class path. */
    static String classPath(ClassLoader loader) {
        if (!(loader instanceof URLClassLoader launcher)) {
            return System.getProperty("java.class.path", "");
        }
        return Stream.of(launcher.getURLs())
                .filter(url -> url.getProtocol().equals("file"))
                .map(url -> new File(URLDecoder.decode(url.getPath().replace("+", "%2B"), StandardCharsets.UTF_8))
                        .getPath())
                .collect(Collectors.joining(File.pathSeparator));
    }

    static boolean areUsedBy(Scenario scenario) {
        Stream<Object> checks = scenario.checks().stream()
                .map(check ->
                        check instanceof Check.OnNodes onNodes ? onNodes.make() : ((Check.OnHistory) check).make());
        return scenario.system().hooks().usesPlugins(scenario.system().options())
                || Stream.concat(
                                checks,
                                Stream.of(
                                        scenario.system().provider(),
                                        scenario.workload().provider()))
                        .map(code -> Project.of(code.getClass().getName()))
                        .anyMatch(project -> !project.isOrrery() || project.equals(PROGRAMS));
    }

    /** Returns a checksum of the contents. It does not depend on where or when they were built. */
    static String checksum(String classPath) {
        Map<String, Long> files = new TreeMap<>();
        for (String entry : classPath.split(File.pathSeparator, -1)) {
            try {
                add(Path.of(entry).toRealPath(), files);
            } catch (IOException | InvalidPathException unreadable) {
                // The JVM cannot load classes from it either.
            }
        }
        files.keySet()
                .removeIf(name ->
                        name.endsWith("/") || name.matches("META-INF/MANIFEST.MF|(META-INF/maven|dev/orrery)/.*"));
        return Subject.hash(files.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static void add(Path entry, Map<String, Long> files) throws IOException {
        if (!Files.isDirectory(entry)) {
            try (ZipFile jar = new ZipFile(entry.toFile())) {
                jar.stream().forEach(file -> files.putIfAbsent(file.getName(), file.getCrc()));
            }
            return;
        }
        // The working directory also contains output, so only its classes count.
        String suffix = Path.of("").toRealPath().startsWith(entry) ? ".class" : "";
        Files.walkFileTree(entry, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes facts) throws IOException {
                if (file.toString().endsWith(suffix) && facts.isRegularFile() && Files.isReadable(file)) {
                    CRC32 checksum = new CRC32();
                    checksum.update(Files.readAllBytes(file));
                    files.putIfAbsent(
                            entry.relativize(file).toString().replace(File.separatorChar, '/'), checksum.getValue());
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException unreadable) {
                return FileVisitResult.CONTINUE;
            }
        });
    }
}

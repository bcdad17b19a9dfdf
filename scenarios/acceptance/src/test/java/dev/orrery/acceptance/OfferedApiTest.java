package dev.orrery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.Location;
import dev.orrery.scenarios.golden.GoldenFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.apiguardian.api.API.Status;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Code for a released version works with this one, both as source and compiled. The directory {@code api} has a file for each release with the
 * {@link Signatures} that it added. Those files never change. {@code next.txt} lists the additions since then, so that a review shows each of them.
 * The types in a release's {@code -experimental} file have the same guarantee, but need not be marked as stable.
 * A new member that is marked {@code INTERNAL} is not listed, but a released member is checked whatever its mark.
 */
final class OfferedApiTest {
    private static final Path FILES = Path.of("api");
    private static final Pattern TYPE = Pattern.compile("dev\\.orrery\\.[\\w.$]+");

    private static final Map<String, Class<?>> MARKED = new TreeMap<>();
    private static final Map<String, Set<String>> RELEASED = new TreeMap<>();
    private static final Set<String> RELEASED_AS_STABLE = new TreeSet<>();

    /** Searches the bytes of a class file, which is much faster than importing the class. */
    private static boolean mentionsTheMark(Location classFile) {
        try (InputStream in = classFile.asURI().toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1).contains(API.class.descriptorString());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @BeforeAll
    static void readMarksAndReleases() throws IOException {
        for (JavaClass type : new ClassFileImporter()
                .withImportOption(new ProductClasses())
                .withImportOption(OfferedApiTest::mentionsTheMark)
                .importPackages("dev.orrery")) {
            if (type.isAnnotatedWith(API.class)) {
                MARKED.put(type.getName(), type.reflect());
            }
        }
        try (Stream<Path> files = Files.list(FILES)) {
            for (Path file : files.filter(each -> !each.getFileName().toString().startsWith("next"))
                    .toList()) {
                Set<String> lines = new TreeSet<>();
                for (String line : Files.readAllLines(file)) {
                    if (line.startsWith("  ")) {
                        lines.add(line.strip());
                    } else {
                        lines = RELEASED.computeIfAbsent(line, name -> new TreeSet<>());
                        if (!file.toString().endsWith("-experimental.txt")) {
                            RELEASED_AS_STABLE.add(line);
                        }
                    }
                }
            }
        }
    }

    @Test
    void releasedTypesKeepTheirStatusAndAreCompatible() {
        List<String> broken = new ArrayList<>();
        RELEASED.forEach((name, released) -> {
            Class<?> type = MARKED.get(name);
            if (type == null || status(type) == Status.INTERNAL) {
                broken.add(name + " is gone, or is marked as internal");
            } else if (RELEASED_AS_STABLE.contains(name) && status(type) != Status.STABLE) {
                broken.add(name + " is not marked as stable");
            } else {
                Signatures.breaks(released, Signatures.of(type)).forEach(each -> broken.add(name + " " + each));
            }
        });
        assertEquals("", String.join("\n", broken));
    }

    @ParameterizedTest
    @CsvSource({"STABLE, next.txt", "EXPERIMENTAL, next-experimental.txt"})
    @Tag(GoldenFile.TAG)
    void additionsToTheApiAreListed(Status status, String file) throws IOException {
        StringBuilder additions = new StringBuilder();
        MARKED.forEach((name, type) -> {
            Set<String> lines = Signatures.offered(type);
            lines.removeAll(RELEASED.getOrDefault(name, Set.of()));
            if (status(type) == status && !lines.isEmpty()) {
                additions.append(name).append('\n');
                lines.forEach(line -> additions.append("  ").append(line).append('\n'));
            }
        });
        GoldenFile.assertContent(FILES.resolve(file), additions.toString());
    }

    @Test
    void everyTypeThatTheApiExposesIsMarked() {
        List<String> unmarked = MARKED.values().stream()
                .filter(type -> status(type) != Status.INTERNAL)
                .flatMap(type -> exposed(type)
                        .filter(name -> !MARKED.containsKey(name))
                        .map(name -> name + ", exposed by " + type.getSimpleName() + ", needs @API"))
                .distinct()
                .toList();
        assertEquals("", String.join("\n", unmarked));
    }

    /** Returns the names of a type's public nested types, and of the project's types in its signatures. */
    private static Stream<String> exposed(Class<?> type) {
        return Stream.concat(
                Stream.of(type.getDeclaredClasses())
                        .filter(nested -> Modifier.isPublic(nested.getModifiers()))
                        .map(Class::getName),
                Signatures.offered(type).stream()
                        .flatMap(line -> TYPE.matcher(line).results())
                        .map(MatchResult::group));
    }

    private static Status status(Class<?> type) {
        return type.getAnnotation(API.class).status();
    }
}

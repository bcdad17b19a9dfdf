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
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Keeps {@code api.txt} equal to the types that are marked as API, so that a diff shows each change that users can notice. */
final class ApiTest {
    private static final Map<String, Class<?>> TYPES = new TreeMap<>();

    @BeforeAll
    static void findMarkedTypes() {
        for (JavaClass type : new ClassFileImporter()
                .withImportOption(new ProductClasses())
                .withImportOption(ApiTest::mentionsTheMark)
                .importPackages("dev.orrery")) {
            if (type.isAnnotatedWith(API.class) && !Signatures.isInternal(type.reflect())) {
                TYPES.put(type.getName(), type.reflect());
            }
        }
    }

    @Test
    @Tag(GoldenFile.TAG)
    void listHasTheCurrentApi() throws IOException {
        StringBuilder list = new StringBuilder();
        TYPES.forEach((name, type) -> {
            list.append(name).append('\n');
            Signatures.of(type, TYPES.keySet())
                    .forEach(line -> list.append("  ")
                            .append(line.replaceAll("\\b(java|dev)(\\.[a-z]+)+\\.", ""))
                            .append('\n'));
        });
        GoldenFile.assertContent(Path.of("api.txt"), list.toString());
    }

    @Test
    void nestedTypesAreMarkedToo() {
        List<String> unmarked = TYPES.values().stream()
                .flatMap(type -> Stream.of(type.getDeclaredClasses()))
                .filter(nested -> Modifier.isPublic(nested.getModifiers()) && !nested.isAnnotationPresent(API.class))
                .map(Class::getName)
                .toList();
        assertEquals(List.of(), unmarked);
    }

    /** Searches the bytes of a class file, which is much faster than importing the class. */
    private static boolean mentionsTheMark(Location classFile) {
        try (InputStream in = classFile.asURI().toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1).contains(API.class.descriptorString());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}

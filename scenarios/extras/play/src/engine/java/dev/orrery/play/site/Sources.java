package dev.orrery.play.site;

import dev.orrery.scenarios.library.Library;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The data that the site is made of. */
final class Sources {
    static final YAMLMapper YAML = YAMLMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private Sources() {}

    /** Reads a file of {@code src/site}. */
    static JsonNode yaml(String name) {
        return YAML.readTree(Bundle.text("play/sources/" + name));
    }

    /** Returns the text of a bundled scenario. */
    static String bundled(String name) {
        try (InputStream file = Library.open(name)) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}

package dev.orrery.scenarios.language.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.YamlReader;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The comparison of the JSON schema with the validator. */
public final class SchemaAgreement {
    private static final Schema SCHEMA = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
            .getSchema(ScenarioSchema.text(), InputFormat.JSON);

    private SchemaAgreement() {}

    /** Asserts that both accept a good text, or that both reject a bad text. */
    public static void agree(String text, boolean good) {
        ScenarioReader.Reading reading = KeyEffects.read(text);
        assertEquals(good, reading.errors().isEmpty(), () -> "the validator on\n" + text + reading.errors());
        List<?> violations = SCHEMA.validate(json(text), InputFormat.JSON);
        if (good) {
            assertEquals(List.of(), violations, () -> "the schema on\n" + text);
        } else {
            assertNotEquals(List.of(), violations, () -> "the schema on\n" + text);
        }
    }

    /** Converts the file to JSON like editors, which read YAML 1.2 with its core schema. */
    private static String json(String yaml) {
        return JsonText.of(value(YamlReader.parse(yaml)));
    }

    private static @Nullable Object value(YamlNode node) {
        if (node instanceof YamlNode.Mapping mapping) {
            Map<String, Object> object = new LinkedHashMap<>();
            mapping.entries().forEach(entry -> object.put(entry.key().text(), value(entry.value())));
            return object;
        }
        if (node instanceof YamlNode.Sequence sequence) {
            List<Object> list = new ArrayList<>();
            sequence.items().forEach(item -> list.add(value(item)));
            return list;
        }
        YamlNode.Scalar scalar = (YamlNode.Scalar) node;
        return scalar.plain() ? resolved(scalar.text()) : scalar.text();
    }

    private static @Nullable Object resolved(String text) {
        if (text.matches("[-+]?[0-9]+(\\.[0-9]+)?")) {
            return new BigDecimal(text);
        }
        return switch (text) {
            case "", "~", "null" -> null;
            case "true" -> true;
            case "false" -> false;
            default -> text;
        };
    }
}

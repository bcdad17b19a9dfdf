package dev.orrery.services.keys;

import static dev.orrery.scenarios.language.keys.SchemaAgreement.agree;

import dev.orrery.scenarios.library.Library;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The JSON schema with the keys of services tells the kinds of scenarios apart. */
@Tag("slow")
final class CompleteSchemaTest {

    @Test
    void schemaAndValidatorAcceptBundledScenarios() throws IOException {
        for (String name : Library.namesWithReal()) {
            try (InputStream in = Library.open(name)) {
                agree(new String(in.readAllBytes(), StandardCharsets.UTF_8), true);
            }
        }
    }

    @Test
    void schemaAndValidatorRejectIncompleteScenariosOfBothKinds() {
        agree("name: least\nsystem: {name: raft-kv}\n", false);
        agree("name: least\nservices: {cache: {redis: []}}\n", false);
    }
}

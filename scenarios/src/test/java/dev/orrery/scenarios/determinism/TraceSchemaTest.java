package dev.orrery.scenarios.determinism;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.observe.Recording;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Traces follow the published JSON schema. */
final class TraceSchemaTest {
    /** The number of lines of each kind that are validated in each run. */
    private static final int OF_A_KIND = 20;

    private static final Pattern KIND = Pattern.compile("\"k\":\"[a-z.]+\"");

    private static Schema schema;

    @BeforeAll
    static void read() throws IOException {
        schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
                .getSchema(Files.readString(Path.of("orrery-trace.schema.json")), InputFormat.JSON);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "bugs/raft-vote-without-log-check-shrunk",
                "raft-lossy-network",
                "raft-crash-restart",
                "paxos-synod",
                "locks/textbook",
                "ring-churn"
            })
    @Tag("slow")
    void traceLinesMatchTheirSchema(String scenario) {
        Map<String, Integer> seen = new HashMap<>();
        for (String line : trace(scenario)) {
            Matcher kind = KIND.matcher(line);
            if (seen.merge(kind.find() ? kind.group() : "", 1, Integer::sum) <= OF_A_KIND) {
                assertEquals(List.of(), schema.validate(line, InputFormat.JSON), line);
            }
        }
    }

    @Test
    void schemaRejectsInvalidLines() {
        assertFalse(schema.validate("{\"i\":1,\"t\":0,\"k\":\"recv\",\"m\":1,\"cause\":0}", InputFormat.JSON)
                .isEmpty());
    }

    private static List<String> trace(String scenario) {
        ByteArrayOutputStream trace = new ByteArrayOutputStream();
        Runs.run(
                Fingerprints.subject(scenario), new Seed(1), RunOptions.DEFAULT.recording(new Recording.Stream(trace)));
        return trace.toString(StandardCharsets.UTF_8).lines().toList();
    }
}

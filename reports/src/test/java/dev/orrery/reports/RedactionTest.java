package dev.orrery.reports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.reports.sharing.Redaction;
import dev.orrery.scenarios.language.Overrides;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RedactionTest {
    private static final Redaction SERVICES = new Redaction("""
        # PIN was 4711
        services:
          postgres: {environment: [PIN=4711, HOST=postgres, LIMIT=100000, FIELD=message]}
        test:
          environment:
            KEY: 'a<b"&secret'
        """);

    @Test
    void scenarioHidesShortValuesAndComments() {
        assertFalse(SERVICES.scenario().contains("4711"));
    }

    @Test
    void scenarioWithoutPrivateValuesIsUnchanged() {
        String yaml = "# why\nservices: {a: {command: b}}\n";
        assertEquals(yaml, new Redaction(yaml).scenario());
    }

    @Test
    void corruptScenarioIsNotShown() {
        assertFalse(
                new Redaction("services: {a: {environment: {A: 4711").scenario().contains("4711"));
    }

    @Test
    void jsonKeepsNumbersFieldsAndNodes() {
        assertEquals(
                "{\"message\":\"${KEY}\",\"n\":100000,\"to\":\"postgres\"}",
                SERVICES.inEvent("{\"message\":\"a<b\\\"&secret\",\"n\":100000,\"to\":\"postgres\"}"));
    }

    @Test
    void truncatedValueIsHidden() {
        assertEquals("${KEY}…", SERVICES.inText("a<b\"&sec…"));
    }

    @Test
    void plainWordIsHiddenOnlyWhereASentenceQuotesAProgram() {
        assertEquals("a message of ${LIMIT}: ${FIELD}", SERVICES.inSentence("a message of 100000: message"));
    }

    @Test
    void commandIsShownUpToItsProgram() {
        String shown =
                new Redaction("services: {a: {command: ./server -phunter2}, b: {command: 'A=hunter2 b'}}").scenario();
        assertTrue(shown.contains("./server") && !shown.contains("hunter2"), shown);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "redis: [requirepass hunter2]",
                "redis: ['MASTERAUTH \"hunter2\"']",
                "redis: ['user app on >another >hunter2 ~* +@all']",
                "environment: {URL: 'jdbc:postgresql://db/a?password=hunter2&ssl=true'}",
                "redis: [tls-key-file-pass hunter2]",
                "postgres: {settings: ['primary_conninfo=host=a password=hunter2 port=1']}",
                "postgres: {settings: ['primary_conninfo=postgres://me:hunter2@a/b']}",
                "environment: {URL: 'redis://:hunter2@cache:6379'}"
            })
    void databasePasswordIsHidden(String setting) {
        Redaction redaction = new Redaction("services: {db: {" + setting + "}}");
        assertFalse(redaction.scenario().contains("hunter2"), redaction::scenario);
        assertFalse(Overrides.shown("services.db={" + setting + "}").contains("hunter2"));
        assertTrue(redaction.inText("AUTH hunter2").startsWith("AUTH ${PASSWORD"));
    }

    @Test
    void otherDatabaseSettingsStay() {
        String yaml = "services: {a: {redis: [appendonly yes]}, b: {postgres: {settings: [password_encryption=md5]}}}";
        assertEquals(yaml, new Redaction(yaml).scenario());
    }

    @Test
    void passwordOfARealServerIsHidden() {
        assertFalse(new Redaction("system: {name: real-redis, options: {config: masterauth hunter2}}")
                .scenario()
                .contains("hunter2"));
    }
}

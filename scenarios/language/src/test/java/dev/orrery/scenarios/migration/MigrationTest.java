package dev.orrery.scenarios.migration;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.orrery.reports.document.JsonReader;
import dev.orrery.scenarios.ReleaseDefaults;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.YamlReader;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the conversions that the stored files of the releases do not all need. */
final class MigrationTest {
    @Test
    void currentDocumentIsUnchanged() {
        Map<?, ?> current = Map.of("format", "orrery-result", "v", 2L, "expect", "copies-last");
        assertSame(current, Migration.document(current));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'reproduce': 'orrery run a.yaml --seed 0x2A --set x=1' | arguments | ['a.yaml', '--set', 'x=1']
            'reproduce': 'mvn test -Dorrery.seed=0x2A' | arguments | []
            'checks': [{'name': 'a', 'message': 'not guaranteed here: 3 values'}, {'name': 'b', 'message': '3 values'}] | notGuaranteed | {'a': 'not guaranteed here'}
            'notices': ['n1 and n2 both called themselves leader for 2s'] | overlaps | [{'role': 'leader', 'description': 'n1 and n2 overlapped for 2s'}]
            'notices': ['n1 and n2 both called themselves leader for 2s', 'other'] | notices | ['other']
            'settingWarnings': [{'reason': 'few (no threshold depends on this)'}, {'reason': 'few'}] | settingWarnings | [{'reason': 'few', 'minor': true}, {'reason': 'few', 'minor': false}]
            'balance': {'changes': [{'name': '+n4'}, {'name': '+n5 (incomplete)'}]} | balance | {'changes': [{'name': '+n4', 'incomplete': false}, {'name': '+n5', 'incomplete': true}]}
            'expect': 'a', 'words': 'a, but passed', 'checks': [{'name': 'a', 'notExercised': 'no read'}] | words | 'a, but was not exercised'
            'expect': 'a', 'words': 'a, but passed', 'checks': [{'name': 'a'}] | words | 'a, but passed'
            """)
    void valueInASentenceGetsAField(String stored, String field, String expected) {
        assertEquals(json(expected), migrated("orrery-result", stored).get(field));
    }

    @Test
    void latencyThresholdIsALowerBoundFromTheFirstTimeoutOfItsOperation() {
        Map<?, ?> result = migrated("orrery-result", """
                'impact': {'atLeastFrom': {'all': 1000000000, 'write': 2000000000}},
                'thresholds': [
                  {'name': 'op-latency.p99', 'value': '1s', 'verdict': 'fail'},
                  {'name': 'op-latency.p50', 'value': '999ms', 'verdict': 'pass'},
                  {'name': 'write-latency.p99', 'value': '1s', 'verdict': 'pass'},
                  {'name': 'read-latency.p99', 'value': 'nothing was measured', 'verdict': 'inconclusive'},
                  {'name': 'unavailable', 'value': '5s', 'verdict': 'fail'}]""");
        assertEquals(List.of("op-latency.p99"), result.get("lowerBounds"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'thresholds': {'unavailable': {'limit': '< 1s'}} | thresholds | [{'name': 'unavailable', 'limit': '< 1s'}]
            'thresholds': {'unavailable < 1s': {'limit': '< 1s'}} | thresholds | [{'name': 'unavailable', 'limit': '< 1s'}]
            'faultWarnings': [{'warning': {'key': 'nemesis'}, 'runs': 3}, {'warning': {'key': 'faults.0'}, 'runs': 4}] | untested | 3
            'faultWarnings': [{'warning': {'key': 'nemesis'}, 'runs': 3}], 'untested': 1 | untested | 1
            """)
    void sweepGetsTheFieldsOfItsTally(String stored, String field, String expected) {
        Map<?, ?> part = migrated("orrery-sweep-part", "'tally': {" + stored + "}");
        assertEquals(json(expected), ((Map<?, ?>) requireNonNull(part.get("tally"))).get(field));
    }

    @ParameterizedTest
    @CsvSource({"interrupted, pass, inconclusive", "interrupted, fail, fail", "time-limit, pass, pass"})
    void interruptedSweepDoesNotPass(String ending, String stored, String expected) {
        Map<?, ?> summary = migrated("orrery-sweep", "'ending': '%s', 'verdict': '%s'".formatted(ending, stored));
        assertEquals(expected, summary.get("verdict"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            UNTIL_0_4 | workload: register | workload.clients | 5
            UNTIL_0_4 | workload: {name: register, zones: [a, b]} | workload.clients | 5
            UNTIL_0_4 | workload: {name: register, clients: 2} | workload.clients | 2
            UNTIL_0_4 | workload: {name: register, zones: {a: 2}} | workload.clients | ''
            UNTIL_0_5 | workload: register | workload.clients | ''
            UNTIL_0_5 | test: ./test.sh | test.reaches-all-sides | false
            UNTIL_0_5 | test: ./test.sh | test.run | ./test.sh
            UNTIL_0_5 | test: {run: x, reaches-all-sides: true} | test.reaches-all-sides | true
            UNTIL_0_6 | test: ./test.sh | test.reaches-all-sides | ''
            UNTIL_0_4 | heal: {at: 2s} | heal.core | random-quorum
            UNTIL_0_7 | heal: 2s | heal.core | random-quorum
            UNTIL_0_7 | heal: 2s | heal.at | 2s
            UNTIL_0_7 | heal: {at: 2s, core: all} | heal.core | all
            UNTIL_0_7 | duration: 2s | heal.core | ''
            CURRENT | heal: {at: 2s} | heal.core | ''
            CURRENT | system: {name: real-etcd, options: {flags: "--cors=a,b, --debug"}} | system.options.flags | --cors=a,b --debug
            CURRENT | checks: [joint-ends, linearizable] | checks | joint-consensus-completes linearizable
            CURRENT | expect: copies-last | expect | replicas-durable
            """)
    void scenarioGetsTheKeysOfItsRelease(ReleaseDefaults defaults, String stored, String path, String expected) {
        YamlNode scenario = Migration.scenario(YamlReader.parse(stored), defaults);
        assertEquals(expected, String.join(" ", scenario.texts(path.split("\\.", -1))));
    }

    private static Map<?, ?> migrated(String format, String fields) {
        return Migration.document(
                (Map<?, ?>) requireNonNull(json("{'format': '" + format + "', 'v': 1, " + fields + "}")));
    }

    private static @Nullable Object json(String singleQuoted) {
        return JsonReader.read(singleQuoted.replace('\'', '"'));
    }
}

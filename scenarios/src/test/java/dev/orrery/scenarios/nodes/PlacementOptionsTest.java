package dev.orrery.scenarios.nodes;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.reports.balance.ChosenPlacement;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.output.FolderException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The options that {@code place} and {@code balance} share. */
final class PlacementOptionsTest {

    @Test
    void redisAssignsSlotsInTheGivenOrder() throws Exception {
        assertEquals(
                "0-5460 c, 5461-10922 a, 10923-16383 b",
                Chosen.table(Chosen.by("-a redis -n c,a,b", true).placement()));
    }

    @Test
    void newRedisMasterTakesTheLowestSlotsOfEachMaster() throws Exception {
        assertEquals(
                "0-1364 d, 1365-5460 a, 5461-6826 d, 6827-10922 b, 10923-12287 d, 12288-16383 c",
                Chosen.table(requireNonNull(
                        Chosen.by("-a redis -n a,b,c --then a,b,c,d", true).then())));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -n c,a,b                | a | 1
            -n c,a,b --order name   | a | 0
            -n c,a,b --order given  | c | 0
            -n a2,a10               | a2 | 0
            -n a,b --then c,a,b     | a | 1
            """)
    void orderByNameIsAWarningOnlyIfItDiffersUnasked(String arguments, String first, int warnings) throws Exception {
        for (String algorithm : List.of("jump", "jumpback", "modulo")) {
            ChosenPlacement chosen = Chosen.by("-a " + algorithm + " " + arguments, true);
            assertEquals(first, chosen.placement().table().get(0).owner().name(), algorithm);
            assertEquals(warnings, chosen.warnings().size(), algorithm);
        }
    }

    @Test
    void numberIsACountOfKafkaPartitions() throws Exception {
        ChosenPlacement chosen = Chosen.by("-a kafka -n 12 --then 16", true);
        assertEquals("10", chosen.placement().owner(10).name());
        assertEquals(16, requireNonNull(chosen.then()).members().size());
    }

    @ParameterizedTest
    @EnumSource(Algorithm.class)
    void numberIsACountOfNodes(Algorithm algorithm) throws Exception {
        ChosenPlacement chosen = Chosen.by("-n 6 -a " + algorithm, true);
        assertEquals(6, chosen.placement().members().size());
    }

    @Test
    void existingFilesAreReadWithoutAnAtSign(@TempDir Path directory) throws Exception {
        Path nodes = Files.writeString(directory.resolve("pool"), "a\nb\n");
        Path then = Files.writeString(directory.resolve("new"), "a\nb\nc\n");
        ChosenPlacement chosen = Chosen.by("-n " + nodes + " --then " + then, true);
        assertEquals(2, chosen.placement().members().size());
        assertEquals(3, requireNonNull(chosen.then()).members().size());
    }

    @Test
    void missingFileIsNotANode() {
        assertThrows(FolderException.class, () -> Chosen.by("-n missing.conf", false));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -n a --then 12             | give --nodes a number too
            -n a;b;c                   | Separate the nodes with commas
            -n a:11211:1,b:11211:4     | Add --algorithm twemproxy
            """)
    void ambiguousListIsAnErrorOrAWarning(String arguments, String fix) throws Exception {
        String warning = Chosen.by(arguments, false).warnings().get(0);
        assertTrue(warning.contains(fix), warning);
        assertEquals(
                warning,
                assertThrows(UsageException.class, () -> Chosen.by(arguments, true))
                        .getMessage());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -n 12=1                                          | ring
            -n a,b --hash crc32                              | ring (crc32)
            -n a,b -a haproxy --method map-based             | haproxy (map-based, sdbm)
            -n a,b -a haproxy --hash djb2+avalanche          | haproxy (consistent, djb2+avalanche)
            -n a:1:1,b:1:4 -a twemproxy --hash-tag {}        | twemproxy (ketama, fnv1a_64, hash tag {})
            -n a,b -a envoy --method maglev --size 7         | envoy (maglev, size 7)
            -n 3 -a kafka --client librdkafka                | kafka (librdkafka client, crc32)
            """)
    void optionsAreDescribedWithoutWarnings(String arguments, String description) throws Exception {
        ChosenPlacement chosen = Chosen.by(arguments, true);
        assertEquals(description, chosen.description());
        assertEquals(List.of(), chosen.warnings());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            -n a,b -a nginx --hash md5         | nginx has a fixed hash function
            -n a,b --hash murmur               | unknown hash function
            -n a,b --order given               | --order works only with
            -n a,b --method plain              | --method works only with
            -n a,b --upstream u                | --upstream needs a configuration file
            -n a=1.5,b -a nginx                | needs integer weights
            -n a=300,b -a haproxy              | weights up to 256
            -n a=2000000000,b -a nginx         | but the limit is
            -n 3 -a kafka --hash crc32         | add --client librdkafka
            -n a,b -a ring --size 2147483647       | at most 100000000 for ring
            -n a,b -a partitions --size 2147483647 | at most 100000000 for partitions
            -n a,b -a maglev --size 2147483647     | at most 100000000 for maglev
            -n a,b -a anchor --size 2147483647     | at most 100000000 for anchor
            -n a,b -a dx --size 2147483647         | at most 100000000 for dx
            -n a,b -a multiprobe --size 2147483647 | at most 1000000 for multiprobe
            -n a,b -a envoy --size 2147483647      | must be from 1 to 8388608
            -n 0 -a kafka                      | the number of partitions must be
            """)
    void invalidCombinationIsRejected(String arguments, String reason) {
        String message = assertThrows(UsageException.class, () -> Chosen.by(arguments, false))
                .getMessage();
        assertTrue(String.valueOf(message).contains(reason), message);
    }

    @Test
    void explicitAlgorithmOverridesTheConfiguration(@TempDir Path directory) throws Exception {
        String upstream = "upstream u { hash $uri consistent; server a; }";
        assertEquals("maglev", Chosen.from(directory, upstream, "-a maglev").description());
    }

    @Test
    void ketamaOnAnNginxUpstreamIsTheVariantOfNginx(@TempDir Path directory) throws Exception {
        String upstream = "upstream u { hash $uri consistent; server a; }";
        assertEquals(
                "nginx (hash consistent)",
                Chosen.from(directory, upstream, "-a ketama").description());
        assertEquals(
                "ketama (libketama)",
                Chosen.from(directory, upstream, "-a ketama --client libketama").description());
    }

    @Test
    void haproxyKeysStayOnRemainingServersOnlyIfTheyHaveIds(@TempDir Path directory) throws Exception {
        String backend =
                "backend u\nbalance uri\nhash-type consistent\nserver a x:1 id 1\nserver b x:2 id 2\nserver c x:3 id 3";
        assertEquals(0, movedBetweenRemaining(Chosen.from(directory, backend, "--then b,c")));
        assertTrue(movedBetweenRemaining(Chosen.from(directory, backend.replaceAll(" id .", ""), "--then b,c")) > 0);
    }

    private static long movedBetweenRemaining(ChosenPlacement chosen) {
        Placement then = requireNonNull(chosen.then());
        return LongStream.range(0, 1024)
                .map(i -> i << 22)
                .filter(hash -> {
                    String before = chosen.placement().owner(hash).name();
                    return then.members().indexOf(before) >= 0
                            && !then.owner(hash).name().equals(before);
                })
                .count();
    }
}

package dev.orrery.scenarios.nodes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.algorithms.hashing.Member;
import dev.orrery.reports.balance.ChosenPlacement;
import dev.orrery.reports.input.UnreadableFileException;
import dev.orrery.reports.nodes.NodeFile;
import dev.orrery.scenarios.invocation.UsageException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Node files are read correctly or rejected. In the tables, ~ is a line break. */
final class NodeFileTest {
    private static final String ID = "0123456789012345678901234567890123456789";

    private static final String NGINX = """
            events {}
            http {
              log_format main '{"uri": "$uri"}';
              upstream api { least_conn; server api:80; }
              upstream cache
              {
                hash $request_uri consistent; # server commented:80;
                server b:80 weight=2 max_fails=3;
                server a:80;
                server spare:80 down;
              }
              server { location / { proxy_pass http://cache; } }
            }
            """;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            b~a 2~c=3@east                                                   | b=1 a=2 c=3 | ring
            b:1,a:1, c:1                                                     | b:1=1 a:1=1 c:1=1 | ring
            web,db,server                                                    | web=1 db=1 server=1 | ring
            name\tweight~b\t2,0~a\t3,000                                     | b=2 a=3 | ring
            b,~a,~c                                                          | b=1 a=1 c=1 | ring
            [::1]:80~[::2]:80                                                | [::1]:80=1 [::2]:80=1 | ring
            upstream u{hash $uri;server b weight=2;server a;}                | b=2 a=1 | nginx (plain hash)
            log_format m '$uri #'; upstream u { ip_hash; server b; }         | b=1 | nginx (ip_hash)
            hash $uri; server b; server a; keepalive 8;                      | b=1 a=1 | nginx (plain hash)
            upstream u {~ip_hash;~server b;~server a backup;~}               | b=1 | nginx (ip_hash)
            server b:80 weight=2;~server "a:80";                             | b:80=2 a:80=1 | nginx (hash consistent)
            server b 10.0.0.2:80 weight 2#big~server a 10.0.0.1:80 check     | b=2 a=1 | haproxy (consistent, sdbm+avalanche)
            defaults~balance uri~default-server weight 5~backend u~server a x:80 | a=5 | haproxy (map-based, sdbm)
            listen u~balance source~server-template s 2-3 x:80               | s2=1 s3=1 | haproxy (map-based, source)
            backend u~balance uri~server b x:80~\u00a0server a y:80           | b=1 a=1 | haproxy (map-based, sdbm)
            b:11211:1~a:11211:4                                              | b:11211=1 a:11211=4 | twemproxy (ketama, fnv1a_64)
            b:11211:1,a:11211:4                                              | b:11211=1 a:11211=4 | twemproxy (ketama, fnv1a_64)
            - b:11211:1 two~- a:11211:4 one                                  | two=1 one=4 | twemproxy (ketama, fnv1a_64)
            p:~  hash: md5~  distribution: modula~  servers:~  - a:1:2       | a:1=2 | twemproxy (modula, md5)
            p:~  servers:~  - /tmp/a.sock:3                                  | /tmp/a.sock=3 | twemproxy (ketama, fnv1a_64)
            """)
    void fileGivesItsNodesAndAlgorithm(String text, String nodes, String description) throws Exception {
        ChosenPlacement chosen = read(text, "");
        assertEquals(nodes, nodes(chosen));
        assertEquals(description, chosen.description());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            upstream u { hash $request_uri; server a; }       | url
            upstream u { hash ${uri} consistent; server a; }  | url
            upstream u { hash $binary_remote_addr; server a; } | client
            upstream u { hash $http_user_agent; server a; }   | user-agent
            upstream u { hash "$host $uri"; server a; }       | $host $uri
            backend u~balance uri~server a x:80               | target
            backend u~balance uri path-only~server a x:80     | url
            backend u~balance url_param id~server a x:80      | url_param id
            a~b                                               |
            """)
    void hashedKeyIsPassedOn(String text, String field) throws Exception {
        assertEquals(field, read(text, "").keyField());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            upstream u {~server a~server b;~}            | 2 | Is a ';' missing
            upstream u {~server a;                       | 1 | does not end with '}'
            upstream u {~server a weight=0;~}            | 2 | the weight must be an integer from 1
            upstream u {~include servers.conf;~}         | 2 | in another file
            backend u~server a x:1~server a x:2          | 3 | a is already defined on line 2
            upstream u {~server $BACKEND;~}              | 2 | contains a variable
            upstream u {~server a down;~}                | 1 | has no server that receives requests
            backend u~server a x:80 weight 300           | 2 | from 0 to 256
            backend u~server a x:80 id 1~server b y:80 id 1 | 3 | two servers have the ID 1
            name\tweight~a\t500~b\t1,000                 | 3 | 1,000
            name;weight~a;1.000~b;0,5                    | 2 | 1.000
            name,weight~a,1~b,about 1.5                  | 3 | 'about 1.5'
            name,weight~a,1~b,1~Total,3                  | 4 | sum of the weights
            a@east 2~b@west 1                            | 1 | name=weight@zone
            a:11211:1~b:11211                            | 2 | write host:port:weight
            static_resources:~  clusters: []             | 1 | add --algorithm envoy
            Datacenter: east~====                        | 1 | nodetool
            """)
    void errorNamesItsLineAndCause(String text, int line, String cause) {
        assertContains("nodes:" + line + ":", assertThrows(UnreadableFileException.class, () -> read(text, "")));
        assertContains(cause, assertThrows(UnreadableFileException.class, () -> read(text, "")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "name,weight,zone~a,1,US East~b,2,US West~Total,3,",
                "name,weight,zone~a,,US East~b,2,US West~Grand total,,",
                "```csv~name,weight,zone~a,1,US East~b,2,US West~```",
                "```~| name | weight | zone |~|---|---|---|~| a | 1 | US East |~| b | 2 | US West |~```",
                "```~a@US East~b = 2@US West~Total 3~```"
            })
    void totalsAndFencesAreNotNodes(String text) throws Exception {
        assertEquals(
                List.of(new Member("a", 1, "US East"), new Member("b", 2, "US West")),
                read(text, "").placement().members().given());
    }

    @Test
    void cellMayContainTheSeparatorsOfAList() throws Exception {
        assertEquals(
                List.of(new Member("app@a", 1, ""), new Member("app@b", 2, "")),
                read("name,weight~app@a,1~app@b,2", "").placement().members().given());
    }

    @Test
    void commentIsNotAHeader() throws Exception {
        assertEquals(
                2,
                NodeFile.read("# cache nodes\na:1 600\nb:1 300\n", null, "")
                        .members()
                        .size());
    }

    @Test
    void tableWithAnUnknownColumnIsRejected() {
        assertContains("'port'", assertThrows(UnreadableFileException.class, () -> read("host,port~a,80~a,81", "")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a,1~b,2
            host~a~b
            a;b;c
            12
            a\u200b~b
            """)
    void ambiguousFileIsAnErrorOrAWarning(String text) throws Exception {
        assertContains("--nodes", assertThrows(UsageException.class, () -> read(text, "")));
        assertEquals(
                1,
                Chosen.by("-n @" + directory.resolve("nodes"), false).warnings().size());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            upstream u { least_conn; server a; }                          | nginx     | least_conn, which does not hash
            upstream u { sticky cookie id; server a; }                    | nginx     | 'sticky', which Orrery does not model
            backend u~balance leastconn~server a x:80                     | haproxy   | balance leastconn, which does not hash
            backend u~balance uri~hash-type consistent~server a x:80 hash-key addr | haproxy | hash-key other than id
            p:~  distribution: random~  servers:~  - a:1:1                | twemproxy | distribution: random
            """)
    void balancingThatCannotBeComputedNeedsAnAlgorithm(String text, String product, String reason) throws Exception {
        UsageException error = assertThrows(UsageException.class, () -> forPlacing(text));
        assertContains(reason, error);
        assertContains("add --algorithm " + product, error);
        assertWarns(reason, read(text, "-a " + product));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            upstream u { server a; }                                    | so nginx uses round robin
            backend u~server a x:80                                     | so HAProxy does not hash
            backend u~hash-type consistent~server a x:80                | so HAProxy does not hash
            backend u~balance uri~hash-balance-factor 150~server a x:80 | 'hash-balance-factor' on line 3 has no effect
            backend u~balance uri~hash-balance-factor 150~hash-type consistent~server a x:80 | 'hash-balance-factor' on line 3 is not modelled
            """)
    void differenceFromTheRealProductIsAWarning(String text, String warning) throws Exception {
        assertWarns(warning, forPlacing(text));
    }

    /** Reads a file as {@code place} does. A report accepts any policy, because it can show the observed load. */
    private ChosenPlacement forPlacing(String text) throws Exception {
        return Chosen.by("-n @" + Files.writeString(directory.resolve("nodes"), text.replace('~', '\n')), false);
    }

    @Test
    void onlyHashingUpstreamOfAFullConfigurationIsChosen() throws Exception {
        ChosenPlacement chosen = read(NGINX, "");
        assertEquals("b:80=2 a:80=1", nodes(chosen));
        assertEquals(
                List.of(directory.resolve("nodes")
                        + ": nginx upstream 'cache', 2 servers; ignored 1 down server; chosen from"
                        + " 2 because it is the only one that hashes requests; placed by nginx (hash consistent)"),
                chosen.notes());
        assertEquals(List.of(), chosen.warnings());
    }

    @Test
    void severalHashingUpstreamsNeedTheOption() throws Exception {
        String both = NGINX.replace("least_conn", "ip_hash");
        assertContains(
                "--upstream NAME, since this file has api, cache",
                assertThrows(UsageException.class, () -> read(both, "")));
        assertEquals("api:80=1", nodes(read(both, "--upstream api")));
        assertContains(
                "web is not in this file", assertThrows(UsageException.class, () -> read(both, "--upstream web")));
    }

    @Test
    void encodingAndLineEndingsDoNotMatter() throws Exception {
        for (byte[] bytes : List.of(
                NGINX.replace("\n", "\r\n").getBytes(UTF_16),
                NGINX.replace("\n", "\r").getBytes(ISO_8859_1),
                NGINX.replace("commented", "caf\u00e9").getBytes(ISO_8859_1))) {
            Path file = Files.write(directory.resolve("encoded"), bytes);
            assertEquals("b:80=2 a:80=1", nodes(Chosen.by("-n @" + file, true)));
        }
    }

    @Test
    void clusterNodesGiveTheActualSlots() throws Exception {
        ChosenPlacement chosen = read(
                ID + " a:6379@16379,host master - 0 0 1 connected 100-16383 [100->-" + ID + "]~"
                        + ID + " r:6379@16379 slave " + ID + " 0 0 1 connected~"
                        + ID + " b:6379@16379 myself,master - 0 0 2 connected 0-98 99~vars currentEpoch 2",
                "");
        assertEquals("0-99 b:6379, 100-16383 a:6379", Chosen.table(chosen.placement()));
    }

    @Test
    void clusterWithUnassignedSlotsIsRejected() {
        assertContains(
                "no master owns 100 slots, starting at slot 0",
                assertThrows(UsageException.class, () -> read(ID + " a:1@2 master - 0 0 1 connected 100-16383", "")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"# none", "name,weight,zone"})
    void fileWithoutNodesIsRejected(String text) {
        assertContains("this file has no nodes", assertThrows(UsageException.class, () -> read(text, "")));
    }

    @Test
    void keyFileInsteadOfANodeFileIsRejected() {
        assertContains(
                "Did you mean --keys?", assertThrows(UsageException.class, () -> read("k~".repeat(1_000_001), "")));
    }

    private ChosenPlacement read(String text, String arguments) throws Exception {
        return Chosen.from(directory, text.replace('~', '\n'), arguments);
    }

    private static String nodes(ChosenPlacement chosen) {
        return chosen.placement().members().given().stream()
                .map(member -> member.name() + "=" + (int) member.weight())
                .collect(Collectors.joining(" "));
    }

    private static void assertContains(String part, Exception error) {
        assertTrue(String.valueOf(error.getMessage()).contains(part), error.getMessage());
    }

    private static void assertWarns(String part, ChosenPlacement chosen) {
        assertTrue(
                chosen.warnings().toString().contains(part), chosen.warnings().toString());
    }
}

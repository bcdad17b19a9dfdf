package dev.orrery.scenarios.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Plants a token in each kind of input, runs the commands that read it, and searches the terminal and all files. Only scenarios, which are the
 * input of a replay, may contain it. In a command, {@code ~} is the test's directory. All runs have seed 0.
 */
@Tag("slow")
final class PlantedTokenTest {
    private static final String TOKEN = "plantedQ7";
    private static final String WORDS = "correcthorsebattery";
    private static final Pattern ANY_FORM =
            Pattern.compile("(?i)" + WORDS + "|" + TOKEN + "|" + HexFormat.of().formatHex(TOKEN.getBytes(ISO_8859_1)));

    /** The commands for a scenario. {@code SET} stands for an option with the token, and {@code RUN} for the run directory. */
    private static final List<String> SCENARIO_COMMANDS = List.of(
            "validate ~/in/own.yaml SET",
            "run ~/in/own.yaml --seed 0 --trace --charts -v --out ~/runs SET",
            "run ~/in/own.yaml --seed 0 --json --out ~/json SET",
            "sweep ~/in/own.yaml --seeds 1 --junit ~/sweep.xml --save-failures ~/cases --out ~/sweep SET",
            "sweep ~/in/own.yaml --seeds 1 --json --out ~/json SET",
            "compare ~/in/own.yaml --seeds 1 --set duration=3s --out ~/compare SET",
            "replay RUN --junit ~/replay.xml",
            "diff RUN ~/json/latest",
            "export RUN --to mermaid",
            "export RUN --to perfetto",
            "export RUN --to shiviz",
            "export RUN --to csv",
            "report RUN",
            "report ~/runs");

    private static final List<String> FAILURE_COMMANDS =
            List.of("shrink RUN --budget 2", "explain RUN --points 2 --tries 1", "replay ~/cases");

    @TempDir
    private Path directory = Path.of("");

    private final Set<String> leaks = new TreeSet<>();

    @Test
    void everyCommandThatReadsInputIsTried() {
        Set<String> untried =
                new TreeSet<>(CommandLineRun.commands().getSubcommands().keySet());
        Stream.concat(SCENARIO_COMMANDS.stream(), FAILURE_COMMANDS.stream())
                .forEach(command -> untried.remove(command.split(" ", 2)[0]));
        untried.removeAll(Set.of("balance", "check", "assess"));
        // 'place' prints the keys that it is asked about, 'view' opens what 'report' writes, and 'play' embeds its
        // scenario to run it. 'maelstrom' starts 'run' with a program that gets no environment.
        untried.removeAll(Set.of("place", "view", "play", "maelstrom"));
        assertEquals(Set.of("bench", "completion", "help", "list", "mutants", "new", "schema"), untried);
    }

    @Test
    void environmentCommandsAndFilesOfServices() throws IOException {
        ServicesTest.requireNativePrograms();
        write("own.yaml", """
                name: own
                duration: 2s
                faults: [{delay: {by: 1ms}, at: 0s, for: 1s}]
                services:
                  api:
                    command: echo "$KEY at $URL, $(cat app.conf)"; echo up > /data/$KEY; echo up; sleep 1000 # TOKEN-comment
                    environment: {KEY: TOKEN-key, URL: "postgres://shop:TOKEN-url@db/shop"}
                    files: {app.conf: password=TOKEN-file, other.conf: TOKEN-unread}
                    ready: {log: up}
                    mount: []
                  cache: {command: "sh -c 'sleep 1000' TOKEN-argument", mount: [], environment: {KEY=TOKEN-assigned}}
                test:
                  mount: []
                  run: |
                    echo $SET > /dev/udp/api/53; echo GET /feed?token=$SET; sleep 1
                    false --password TOKEN-option
                """);
        runAll(1, "--set test.environment.SET=" + TOKEN + "-set");
        assertTrue(Files.readString(directory.resolve("runs/latest/nodes.log")).contains("${KEY} at ${URL}"));
    }

    @Test
    void passwordThatAClientSends() throws IOException {
        ServicesTest.requireNativePrograms();
        assumeTrue(Files.exists(Path.of("/usr/bin/redis-cli")), "this test needs Redis");
        write("own.yaml", """
                name: own
                duration: 1s
                services: {db: {redis: [requirepass TOKEN]}}
                test: {mount: [], run: redis-cli -h db -a TOKEN config get requirepass; exit 1}
                """);
        runAll(1, "--set duration=2s");
    }

    @Test
    void errorsBeforeTheRun() throws IOException {
        ServicesTest.requireNativePrograms();
        write("own.yaml", """
                services: {api: {command: sleep 1000, prepare: echo $KEY; exit 1, environment: {KEY: TOKEN}, mount: []}}
                test: {run: sleep 1, mount: []}
                name: own
                duration: 1s
                """);
        orrery(2, "run ~/in/own.yaml --seed 0 --out ~/runs");
        orrery(2, "validate ~/in/own.yaml --set services.typo.environment.KEY=" + TOKEN);
        orrery(2, "validate ~/in/own.yaml --set test.environment.KEY=[" + TOKEN + "-and-more-text-than-the-hash,[]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "services: {api: {comand: a, environment: {A: b, KEY: TOKEN}}}",
                "services: {api: {command: a, enviroment: ['KEY=TOKEN']}}",
                "services: {api: {comand: redis-cli --password TOKEN}}",
                "services: {api: {comand: ./server --token TOKEN}}",
                "services: {api: {comand: redis-cli -h db --token=TOKEN-first -a TOKEN-second ping}}",
                "services: {api: {comand: a, environment: {A: {b}, KEY: TOKEN}}}",
                "services:\n  api:\n    environment:\n    KEY: TOKEN",
                "services:\n  api:\n    environment:\n      KEY: TOKEN: x",
                "services:\n  api:\n    environment:\n    - KEY=a\n    - KEY=TOKEN: [",
                "services:\n  api:\n    environment:\n      KEY: [TOKEN]"
            })
    void lineThatAnErrorQuotes(String services) throws IOException {
        write("own.yaml", "name: own\ntest: {run: sleep 1}\n" + services + "\n");
        orrery(2, "validate ~/in/own.yaml");
        orrery(2, "validate ~/in/own.yaml --json");
    }

    /** The environment also has a number and a word that the history needs, so the filter must not change the verdict. */
    @ParameterizedTest
    @ValueSource(strings = {"output", "/data/history.jsonl"})
    void valuesInAHistory(String history) throws IOException {
        ServicesTest.requireNativePrograms();
        write("own.yaml", """
                name: own
                duration: 1s
                services: {api: {command: sleep 1000, mount: [], environment: {VALUE: TOKEN-other}}}
                test:
                  mount: []
                  environment: {KEY: TOKEN-key, VALUE: TOKEN-value, READ: TOKEN-value, PROCESS: "100000", TYPE: invoke}
                  history: %s
                  run: |
                    op() { sleep 0.1; echo '{"process":'$PROCESS',"type":"'$1'","f":"'$2'","key":"'$KEY'","value":'$3'}' | tee -a /data/history.jsonl; }
                    op $TYPE write '"'$VALUE'"'; op ok write '"'$VALUE'"'; op $TYPE read null; op ok read '"'$READ'"'
                """.formatted(history));
        orrery(0, "run ~/in/own.yaml --seed 0 --out ~/passed");
        orrery(0, "check ~/passed/latest");
        orrery(1, "run ~/in/own.yaml --seed 0 --charts --out ~/runs --set test.environment.READ=" + TOKEN + "-other");
        orrery(1, "check ~/runs/latest");
    }

    @Test
    void urlsAsKeysOfARecordedHistory() throws IOException {
        write("history.jsonl", """
                {"process":0,"type":"invoke","f":"write","key":"/a?token=TOKEN","value":1,"time":1000000}
                {"process":0,"type":"ok","f":"write","key":"/a?token=TOKEN","value":1,"time":2000000}
                {"process":0,"type":"invoke","f":"read","key":"/a?token=TOKEN","time":3000000}
                {"process":0,"type":"ok","f":"read","key":"/a?token=TOKEN","value":2,"time":4000000}
                """);
        orrery(1, "check ~/in/history.jsonl -v");
        orrery(1, "check ~/in/history.jsonl --json");
        orrery(0, "report ~/in/history.jsonl --out ~/latency");
    }

    @ParameterizedTest
    @ValueSource(strings = {"arrivals", "keys"})
    void urlsThatAPoolReplays(String source) throws IOException {
        writeKeys();
        write("own.yaml", """
                name: own
                duration: 2s
                system: {name: load-balancer, options: {policy: hash}}
                workload: {name: requests, %s: {file: keys.csv}}
                """.formatted(source));
        runAll(0, "--set system.nodes=3");
    }

    @Test
    void urlsAsKeysOfAStoreThatFails() throws IOException {
        writeKeys();
        write("own.yaml", """
                name: own
                duration: 2s
                system: {name: dynamo-kv, nodes: 3, options: {mutant: S02}}
                network: {latency: 1ms..10ms}
                clock: {skew: 100ms}
                workload: {name: mv-register, clients: 8, rate: 200/s, keys: {file: keys.csv}}
                """);
        runAll(1, "--set system.nodes=3");
    }

    @Test
    @Tag("long")
    @Tag("reports")
    void passwordInAProductsConfiguration() throws IOException {
        write("server.properties", "min.insync.replicas=1\ndefault.replication.factor=3\nssl.key.password=TOKEN\n");
        write("own.yaml", """
                {name: own, system: {like: kafka-3.9, nodes: 3}, duration: 2s, workload: {name: register, rate: 5/s}}
                """);
        orrery(0, "run ~/in/own.yaml --seed 0 --config ~/in/server.properties --out ~/runs");
        orrery(1, "assess ~/in/own.yaml --seeds 1 --config ~/in/server.properties --out ~/runs");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "hash $request_uri;", "hash $arg_token consistent;", "hash $uri$args;"})
    void urlsInAnAccessLog(String hash) throws IOException {
        write("nginx.conf", "upstream app { " + hash + " server 10.0.0.1:80; server 10.0.0.2:80; }");
        write(
                "access.log",
                lines(line ->
                        "10.9.0.1 - - [04/Mar/2026:09:00:%02d +0000] \"GET %s HTTP/1.1\" 200 5 \"-\" \"app\" rt=0.01"
                                .formatted(line, url(line))));
        orrery(0, "balance -n @~/in/nginx.conf -k ~/in/access.log --no-ranking --simulate -v --out ~/balance");
        orrery(0, "balance -n a,b -k ~/in/access.log --no-ranking --no-charts --json --out ~/list");
        orrery(0, "report ~/in/access.log --out ~/latency");
        orrery(0, "compare ~/in/access.log ~/in/access.log --out ~/compare");
        // The labels keep the keys apart.
        assertEquals(
                4,
                Files.readAllLines(directory.resolve("list/hot-keys.csv")).stream()
                        .skip(1)
                        .map(row -> row.split(",", 2)[0])
                        .distinct()
                        .count());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "workload.keys.names=[\"/a?token=TOKEN\"]",
                "workload.keys={names:\t[\"/a?token=TOKEN\"]}",
                "workload.keys={names:\t[/reset/TOKENx81mZp55KdA9]}"
            })
    void urlsInAnOverride(String value) throws IOException {
        write(
                "own.yaml",
                "{name: own, system: {name: raft-kv, nodes: 3}, duration: 2s, workload: {name: register, rate: 2/s}}");
        String set = "--set " + value.replace("TOKEN", TOKEN);
        runAll(0, set);
        orrery(2, "run ~/in/own.yaml --set system.nodes=3,5 " + set);
    }

    @Test
    void urlsInAnOverrideOfAnAssessment() throws IOException {
        write("own.yaml", """
                name: own
                system: {like: etcd-3.5, nodes: 3}
                workload: {name: register, rate: 2/s}
                thresholds: {op-latency.max: < 500ms}
                """);
        orrery(1, "assess ~/in/own.yaml --seeds 1 --out ~/runs --set workload.keys.names=[\"/a?token=" + TOKEN + "\"]");
        // The command for a violation runs a saved copy, which still has the key.
        try (Stream<Path> files = Files.walk(directory.resolve("runs"))) {
            Path copy = files.filter(file -> file.toString().endsWith(".yaml"))
                    .findAny()
                    .orElseThrow();
            assertTrue(Files.readString(copy).contains(TOKEN));
        }
    }

    @Test
    void quoteInTheQueryOfAReplayedKey() throws IOException {
        write(
                "access.log",
                lines(line -> "10.9.0.1 - - [04/Mar/2026:09:00:00 +0000] \"GET /a?q=%22x\\x22&token=TOKEN" + line % 2
                        + " HTTP/1.1\" 200 5 \"-\" \"app\""));
        write("own.yaml", """
                name: own
                duration: 2s
                system: {name: load-balancer, options: {policy: hash}}
                workload: {name: requests, arrivals: {file: access.log}}
                """);
        runAll(0, "--set system.nodes=3");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "nodes: [r1], options: {config: 'masterauth TOKEN extra'}",
                "nodes: [r1], options: {config: 'requirepasss TOKEN; appendonly yes'}",
                "nodes: [{name: r1, command: redis-server --masterauth TOKEN extra}]"
            })
    void settingThatARealServerEchoes(String system) throws IOException {
        ServicesTest.requireNativePrograms();
        assumeTrue(Files.exists(Path.of("/usr/bin/redis-server")), "this test needs Redis");
        write("own.yaml", """
                name: own
                system: {name: real-redis, %s}
                duration: 2s
                workload: {name: register, rate: 10/s}
                """.formatted(system));
        orrery(3, "run ~/in/own.yaml --seed 0 --trace --out ~/runs");
        assertTrue(Files.readString(directory.resolve("runs/latest/nodes.log")).contains("${PASSWORD"));
    }

    @Test
    void tokenInThePathOfAHotKey() throws IOException {
        write(
                "access.log",
                lines(line -> "10.9.0.1 - - [04/Mar/2026:09:00:00 +0000] \"GET %s HTTP/1.1\" 200 5 \"-\" \"app\""
                        .formatted(line % 3 == 0 ? "/products/123" : "/reset/TOKENx81mZp55KdA9")));
        orrery(0, "balance -n a,b -k ~/in/access.log --no-ranking -v --out ~/balance");
        assertTrue(Files.readString(directory.resolve("balance/hot-keys.csv")).contains("/products/123,"));
    }

    @Test
    void optionsThatAShellEchoesAndAPassphraseInAHistory() throws IOException {
        ServicesTest.requireNativePrograms();
        write("own.yaml", """
                name: own
                duration: 1s
                services:
                  api:
                    command: 'set -x; : --token TOKEN-option; : redis-cli -a TOKEN-client; echo up; exec sleep 1000'
                    ready: {log: up}
                    mount: []
                test:
                  mount: []
                  environment: {PASS: %1$s, READ: %1$s}
                  history: output
                  run: |
                    op() { sleep 0.1; echo '{"type":"'$1'","f":"'$2'","value":'$3'}'; }
                    op invoke write '"'$PASS'"'; op ok write '"'$PASS'"'; op invoke read null; op ok read '"'$READ'"'
                """.formatted(WORDS));
        orrery(0, "run ~/in/own.yaml --seed 0 --trace --out ~/passed");
        orrery(0, "check ~/passed/latest");
        orrery(1, "run ~/in/own.yaml --seed 0 --out ~/runs --set test.environment.READ=another");
        orrery(1, "check ~/runs/latest");
    }

    /** In the first history, a word names a step. In the second, it is the result of two appends. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "op txn '[[\"append\",1,1]]' '[[\"append\",1,1]]'; op txn '[[\"r\",1,null]]' '[[\"r\",1,[1]]]'",
                "op append '\"foot\"' '\"foot\"'; op append '\"ball\"' '\"ball\"'; op get null '\"football\"'"
            })
    void wordsThatACheckNeedsStay(String operations) throws IOException {
        ServicesTest.requireNativePrograms();
        write("own.yaml", """
                name: own
                duration: 1s
                services: {api: {command: sleep 1000, mount: []}}
                test:
                  mount: []
                  environment: {MODE: append, GAME: football}
                  history: output
                  run: |
                    event() { sleep 0.1; echo '{"type":"'$1'","f":"'$2'","value":'"$3"'}'; }
                    op() { event invoke "$1" "$2"; event ok "$1" "$3"; }
                    %s
                """.formatted(operations));
        orrery(0, "run ~/in/own.yaml --seed 0 --out ~/runs");
    }

    /** Returns one of four URLs, of which the first gets most requests. */
    private static String url(int request) {
        return request % 10 < 3
                ? "/cart/TOKENx81mZp55KdA9;id=TOKEN?q=o'x&token=TOKEN" + request % 10
                : "/feed/TOKENx81mZp55KdA9?token=TOKEN";
    }

    private static String lines(IntFunction<String> line) {
        return IntStream.range(0, 60).mapToObj(line).collect(Collectors.joining("\n", "", "\n"));
    }

    private void writeKeys() throws IOException {
        write("keys.csv", "at_ms,work_ms,key\n" + lines(line -> 20 * line + ",5," + url(line)));
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(Files.createDirectories(directory.resolve("in")).resolve(name), text.replace("TOKEN", TOKEN));
    }

    private void runAll(int verdict, String set) {
        List<String> commands = new ArrayList<>(SCENARIO_COMMANDS);
        commands.addAll(verdict == 1 ? FAILURE_COMMANDS : List.of());
        for (String command : commands) {
            boolean judges = command.matches("(run|sweep|compare|replay ~/cases).*");
            orrery(judges ? verdict : 0, command.replace("RUN", "~/runs/latest").replace("SET", set));
        }
    }

    private void orrery(int exitCode, String command) {
        Outcome outcome =
                CommandLineRun.orrery(command.replace("~/", directory + "/").split(" ", -1));
        assertEquals(exitCode, outcome.exitCode(), () -> command + ": " + outcome);
        search(command.split(" ", 2)[0], outcome.out() + outcome.err());
    }

    @AfterEach
    void searchFiles() throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                String name = directory.relativize(file).toString();
                search("a file name", name);
                if (!file.startsWith(directory.resolve("in")) && !name.endsWith(".yaml")) {
                    String text = Files.readString(file, ISO_8859_1);
                    // The first line of a trace is its scenario.
                    search(name, name.endsWith("trace.jsonl") ? text.substring(text.indexOf('\n')) : unpacked(text));
                }
            }
        }
        assertEquals("", String.join("\n", leaks));
    }

    /** Returns a page with the compressed events of its viewer. */
    private static String unpacked(String page) throws IOException {
        StringBuilder text = new StringBuilder(page);
        for (Matcher block = Pattern.compile("class=\"trace\">([^<]+)").matcher(page); block.find(); ) {
            try (GZIPInputStream events = new GZIPInputStream(
                    new ByteArrayInputStream(Base64.getDecoder().decode(block.group(1))))) {
                text.append(new String(events.readAllBytes(), ISO_8859_1));
            }
        }
        return text.toString();
    }

    private void search(String place, String text) {
        Matcher found = ANY_FORM.matcher(text);
        if (found.find()) {
            leaks.add(place + ": " + text.substring(Math.max(0, found.start() - 80), found.end()));
        }
    }
}

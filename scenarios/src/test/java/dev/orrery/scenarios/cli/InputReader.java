package dev.orrery.scenarios.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.orrery.reports.keys.KeyFields;
import dev.orrery.reports.keys.KeyReader;
import dev.orrery.reports.log.LogOptions;
import dev.orrery.reports.log.LoggedRequest;
import dev.orrery.reports.log.RequestReader;
import dev.orrery.reports.text.TextFile;
import dev.orrery.scenarios.cli.options.OverrideOption;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.placement.NodeList;
import dev.orrery.scenarios.source.HistorySource;
import dev.orrery.scenarios.source.InvalidScenarioException;
import dev.orrery.scenarios.source.ScenarioText;
import dev.orrery.sim.history.History;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Each way in which a command reads a user's file, with a sample and its values. Line 2 of each sample is not ASCII. */
enum InputReader {
    WHOLE_LINES("bonn\nköln\n", "bonn|köln"),
    KEY_LIST("bonn\nköln\n", "bonn|köln"),
    KEY_TABLE("count,key\n1,köln\n2,bonn\n", "köln|bonn"),
    ACCESS_LOG("""
            10.0.0.1 - - [01/Jan/2026:00:00:00 +0000] "GET /bonn HTTP/1.1" 200 5
            10.0.0.1 - - [01/Jan/2026:00:00:01 +0000] "GET /köln HTTP/1.1" 200 5
            """, "/bonn|/köln"),
    WORKLOAD_KEYS("count,key\n5,köln\n2,bonn\n", "7 requests for 2 keys"),
    NODES("bonn\nköln=2\n", "epoch 0 [bonn, köln=2.0]"),
    NODE_TABLE("name,weight,zone\nköln,2,west\nbonn,1,east\n", "epoch 0 [bonn@east, köln=2.0@west]"),
    LATENCIES("latency_ms,status,label\n79,200,köln\n4000,200,bonn\n", "köln 79|bonn 4000"),
    CSV_HISTORY("process,op,start_ms,end_ms,value\n0,write,0,5,köln\n0,write,6,9,bonn\n", "köln|bonn"),
    EDN_HISTORY("""
            {:process 0 :type :invoke :f :write :value "bonn"}
            {:process 1 :type :invoke :f :write :value "köln"}
            """, "bonn|köln"),
    PINGS("from,to,rtt_ms\nbonn,köln,60\nkoln,bonn,76\n", "34ms"),
    HISTOGRAM("# fsync\n# köln\nValue Percentile TotalCount\n3.0 0.5 4\n3.0 1.0 8\n", "8 values|p99 3ms"),
    SCENARIO(
            "workload: {name: register}\ndescription: köln\nname: s\nsystem: {name: raft-kv, nodes: 3}\nduration: 7s\n",
            "köln|7s"),
    CONFIGURATION("heartbeat-interval: 123\nname: köln\nelection-timeout: 987\n", "123ms|987ms"),
    STORED_FILE("bonn\nköln\n", "bonn|köln");

    private static final String CLUSTER = """
            name: s
            system: {name: raft-kv, nodes: {count: 3, zones: [bonn, koln]}}
            duration: 5s
            """;

    final String sample;
    final String values;

    InputReader(String sample, String values) {
        this.sample = sample;
        this.values = values;
    }

    /** Returns the values in a file, or throws an exception with the message that the user sees. */
    String read(Path file) throws Exception {
        return switch (this) {
            case WHOLE_LINES, KEY_LIST, KEY_TABLE, ACCESS_LOG -> keys(file);
            case WORKLOAD_KEYS ->
                matches("\\d+ requests for \\d+ keys", resolve("workload: {name: register, keys: {file: FILE}}", file));
            case LATENCIES -> latencies(file);
            case NODES, NODE_TABLE ->
                NodeList.read("@" + file, null, null, "").members().toString();
            case CSV_HISTORY, EDN_HISTORY -> writtenValues(file);
            case PINGS -> matches("\\d+ms", resolve("network: {distances: {file: FILE}}", file));
            case HISTOGRAM -> matches("\\d+ values|p99 \\w+", resolve("disk: {sync: {file: FILE, unit: ms}}", file));
            case SCENARIO -> matches("(?<=tion: ).*", scenario(file));
            case CONFIGURATION -> matches("\\d+ms", configuration(file));
            case STORED_FILE -> matches(".+", TextFile.read(file));
        };
    }

    private String keys(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            KeyReader reader =
                    this == WHOLE_LINES ? KeyReader.wholeLines(in, "") : KeyReader.open(in, KeyFields.of(null));
            List<String> keys = new ArrayList<>();
            while (reader.next()) {
                keys.add(new String(reader.key(), UTF_8));
            }
            return String.join("|", keys);
        }
    }

    private static String latencies(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            RequestReader log = RequestReader.open(in, LogOptions.DETECT);
            List<String> requests = new ArrayList<>();
            for (LoggedRequest request = log.next(); request != null; request = log.next()) {
                requests.add(request.label() + " " + request.duration() / 1_000_000);
            }
            return String.join("|", requests);
        }
    }

    private static String writtenValues(Path file) throws Exception {
        History history =
                new HistorySource(List.of(file.toString()), null).read().history();
        List<String> written = new ArrayList<>();
        for (int i = 0; i < history.size(); i++) {
            written.add(String.valueOf(history.get(i).input()));
        }
        return String.join("|", written);
    }

    private static String resolve(String reference, Path file) throws IOException {
        String workload = reference.startsWith("workload") ? "" : "workload: {name: register}\n";
        String text = CLUSTER + workload + reference.replace("FILE", String.valueOf(file.getFileName()));
        return scenario(Files.writeString(file.resolveSibling("s.yaml"), text));
    }

    private static String scenario(Path file) throws IOException {
        try {
            return ScenarioText.read(file.toString())
                    .parse(null, Overrides.NONE)
                    .subject()
                    .text();
        } catch (InvalidScenarioException invalid) {
            throw new IOException(String.valueOf(invalid.getMessage()).replaceAll("\\s+", " "), invalid);
        }
    }

    /** A command with only the options that set values. */
    @Command
    private static final class WithOverrides {
        @Mixin
        private OverrideOption option = new OverrideOption();
    }

    private static String configuration(Path file) {
        WithOverrides parsed = new WithOverrides();
        PrintWriter ignored = new PrintWriter(new StringWriter());
        CommandLine command = new CommandLine(parsed).setOut(ignored).setErr(ignored);
        command.parseArgs("--config", file.toString());
        return parsed.option.values("system: {like: etcd-3.5}").arguments().toString();
    }

    private static String matches(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(found -> found.group())
                .collect(Collectors.joining("|"));
    }
}

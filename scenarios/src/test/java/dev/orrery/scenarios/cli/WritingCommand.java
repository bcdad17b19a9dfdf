package dev.orrery.scenarios.cli;

import dev.orrery.scenarios.brittle.Brittle;
import dev.orrery.scenarios.project.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Every way in which a command writes files. In a command line, {@code ~} is the test's directory and {@code IN} is the input file. */
enum WritingCommand {
    NEW("new mine --out ~/out", "", "mine.yaml"),
    RUN("run IN --seed 7 --out ~/out", "pass.yaml", "pass/0x7/report.html"),
    STUDY("run IN --seed 7 --out ~/out", "study.yaml", "rings/0x7/report.html"),
    RUN_JUNIT("run IN --seed 7 --out ~/runs --junit ~/out/junit.xml", "pass.yaml", "junit.xml"),
    SWEEP("sweep IN --seeds 2 --out ~/out", "pass.yaml", "pass/sweep/0x0..0x1/summary.json"),
    SWEEP_JUNIT("sweep IN --seeds 2 --out ~/runs --junit ~/out/junit.xml", "pass.yaml", "junit.xml"),
    SWEEP_CASES(
            "sweep IN --seeds 7..7 --out ~/runs --save-failures ~/out",
            "fail.yaml",
            "fail-no-exception-0x7-80d54c.yaml"),
    MERGE("sweep merge IN --out ~/out", "runs/pass/sweep/0x0..0x1/part.json", "pass/sweep/0x0..0x1/summary.json"),
    REPLAY("replay IN --junit ~/out/junit.xml", "runs/fail/0x7/trace.jsonl", "junit.xml"),
    SHRINK("shrink IN --seed 7 --budget 5 --out ~/out/small.yaml", "fail.yaml", "small.yaml"),
    SHRINK_RUN("shrink ~/out/fail/0x7 --budget 5", "", "fail/0x7/shrunk.yaml"),
    EXPLAIN("explain ~/out/fail/0x7 --points 2 --tries 1", "", "fail/0x7/explanation.json"),
    BALANCE("balance -n a,b -k IN --no-ranking --no-charts --out ~/out", "keys.txt", "balance.json"),
    BALANCE_JUNIT(
            "balance -n a,b -k IN --no-ranking --no-charts --out ~/runs --threshold keys<9 --junit ~/out/junit.xml",
            "keys.txt",
            "junit.xml"),
    REPORT_JUNIT(
            "report IN --no-charts --out ~/runs --threshold failed<=100% --junit ~/out/junit.xml",
            "history.csv", "junit.xml"),
    REPORT_HISTORY("report IN --out ~/out", "history.csv", "report.html"),
    REPORT_RUN("report ~/out/fail/0x7", "", "fail/0x7/report.html"),
    REPORT_INDEX("report ~/out/fail", "", "fail/index.html"),
    VIEW("view ~/out/fail/0x7", "", "fail/0x7/report.html"),
    COMPARE(
            "compare IN --set duration=2s --seeds 2 --out ~/out",
            "pass.yaml",
            "pass/compare/duration=2s/0x0..0x1/report.html"),
    COMPARE_JUNIT(
            "compare IN --set duration=2s --seeds 2 --out ~/runs --junit ~/out/junit.xml", "pass.yaml", "junit.xml"),
    ASSESS("assess IN --seeds 1 --out ~/out", "pass.yaml", "pass/assess/0x0..0x0/report.html"),
    EXPORT("export IN --to elle-json --out ~/out/history.json", "runs/fail/0x7/history.edn", "history.json"),
    PLAY("play IN --out ~/out", "paxos.yaml", "index.html"),
    PLAY_SITE("play --out ~/out", "", "index.html"),
    MAELSTROM(
            "maelstrom -w broadcast --bin IN --node-count 1 --time-limit 1 --seed 7 --out ~/out",
            "node.wasm",
            "maelstrom-broadcast.yaml"),
    MUTANTS("mutants --mutant P02 --seeds 1 --hunt IN --out ~/out", "paxos.yaml", "mutants/mutants.json");

    final String line;

    /** The input file; empty if the command reads none, or only a run directory. */
    final String input;

    /** One of the output files, relative to {@code ~/out}. */
    final String output;

    WritingCommand(String line, String input, String output) {
        this.line = line;
        this.input = input;
        this.output = output;
    }

    /** Returns whether the command needs a separate class path, or a search path without a browser. */
    boolean needsProcess() {
        return this == PLAY || this == PLAY_SITE || this == VIEW;
    }

    /** Returns the exit code if the file cannot be written. A viewer then opens the existing report. */
    int exitCodeIfUnwritable() {
        return this == VIEW ? 0 : 2;
    }

    /** Returns whether the command writes its file only if that is missing. */
    boolean neverReplaces() {
        return this == NEW || this == SWEEP_CASES;
    }

    String[] words(Path directory, Path in) {
        return Stream.of(line.split(" ", -1))
                .map(word -> word.equals("IN") ? in.toString() : word.replace("~", directory.toString()))
                .toArray(String[]::new);
    }

    /** Creates the files that the command reads. */
    void prepare(Path directory) throws IOException {
        Path pass = Files.writeString(directory.resolve("pass.yaml"), """
                name: pass
                system: {name: notebook, nodes: 1}
                duration: 1s
                workload: {name: register, clients: 1, rate: 10/s, mix: {read: 1, write: 1}}
                """);
        Files.writeString(
                directory.resolve("paxos.yaml"),
                "{name: paxos, system: {name: multi-paxos-kv, nodes: 3}, duration: 1s, workload: {name: register}}");
        Path fail = Files.writeString(
                directory.resolve("fail.yaml"), Brittle.text("throw").replace("brittle-throw", "fail"));
        Files.writeString(
                directory.resolve("study.yaml"),
                "{name: rings, study: vnode-sweep, options: {nodes: 4, rings: 2, vnodes: [1, 4]}}");
        Files.writeString(directory.resolve("keys.txt"), "a\nb\nc\nd\n");
        Files.writeString(directory.resolve("history.csv"), "op,outcome,start_ms,end_ms\nread,fail,0,9\n");
        Files.copy(ProjectFiles.root().resolve("examples/maelstrom/broadcast.wasm"), directory.resolve("node.wasm"));
        String runs = directory.resolve(input.isEmpty() ? "out" : "runs").toString();
        if ((line + input).contains("/fail")) {
            CommandLineRun.orrery("run", fail.toString(), "--seed", "7", "--out", runs);
        } else if (this == MERGE) {
            CommandLineRun.orrery("sweep", pass.toString(), "--seeds", "2", "--out", runs);
        }
        // The real playground takes minutes to compile.
        Path play = directory.resolve("classes/dev/orrery/play");
        Files.createDirectories(play.resolve("public"));
        Files.writeString(play.resolve("play.html"), "{{page}}".repeat(100));
        Files.writeString(play.resolve("engine-for-old-browsers.js"), "engine");
        Files.writeString(play.resolve("public.txt"), "index.html");
        Files.writeString(play.resolve("public/index.html"), "home ".repeat(2_000));
    }
}

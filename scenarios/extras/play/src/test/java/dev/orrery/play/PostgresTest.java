package dev.orrery.play;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.SimulationConfig;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.SetupException;
import dev.orrery.supervisor.NativeProgram;
import dev.orrery.supervisor.RealServers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The real PostgreSQL does what the article on isolation says about it, and what the article's figures show. */
@Tag("long")
@Tag("browser")
class PostgresTest {
    /** The drawn steps and the isolation level of each figure that stands for PostgreSQL, at each position of its knob. */
    private static final String RUNS = """
        (async () => {
          const runs = [];
          for (const figure of [...document.querySelectorAll("orrery-figure")].filter(({ spec }) => spec.postgres)) {
            const { name, knobs, postgres } = figure.spec;
            await figure.runAlways();
            for (const position of positionsOf(knobs[0])) {
              await figure.set({ [knobs[0].name]: position });
              runs.push({ name: `${name} ${position}`, level: fill(postgres, variablesOf(knobs, figure.state.values)), steps: stepsOf(figure.model.run) });
            }
          }
          return runs;
        })()""";

    private static final String ROWS = "select string_agg(key || '=' || value, ' ' order by key) from accounts";
    private static final String NO_ERROR = "00000";
    private static final String SERIALIZATION_FAILURE = "40001";

    private final StringBuilder script = new StringBuilder();
    private final List<String> expected = new ArrayList<>();

    @Test
    void readsOutcomesAndRowsAreTheSameAsInTheFigures(@TempDir Path folder) throws IOException {
        JsonNode runs;
        try (PageInBrowser page = PageInBrowser.openSite(folder)) {
            page.visit("isolation.html");
            runs = page.value(RUNS);
        }
        assertEquals(9, runs.size());
        expect("default level", "show default_transaction_isolation", "read committed");
        expect(
                "an update adds a row version",
                "create table t as select 1 n; update t set n = 2; select ctid from t",
                "(0,2)");
        depositConcurrently("arithmetic in the update", "update accounts set value = value + %d;");
        depositConcurrently(
                "select for update",
                "select value from accounts for update \\gset\nupdate accounts set value = :value + %d;");
        for (JsonNode run : runs) {
            String level = run.path("level").asString();
            replay(run, level);
            if (level.equals("read committed")) {
                // The article says that no level allows dirty reads.
                replay(run, "read uncommitted");
            }
        }
        assertEquals(String.join("\n", expected), String.join("\n", output(script.toString())));
    }

    private void expect(String name, String sql, String result) {
        script.append("echo %s: $(psql -qAt -c \"%s\")\n".formatted(name, sql));
        expected.add(name + ": " + result);
    }

    /** Adds two deposits at READ COMMITTED, of which the second starts before the first commits. Neither may be lost. */
    private void depositConcurrently(String name, String deposit) {
        Map<String, Session> sessions = new TreeMap<>();
        for (int second = 1; second <= 2; second++) {
            Session session = new Session("read committed");
            session.sleepUntil(second);
            session.sql.append(deposit.replace("%d", String.valueOf(10 * second)) + "\n");
            session.sleepUntil(3);
            session.commit(NO_ERROR);
            sessions.put("c" + second, session);
        }
        run(name, "insert into accounts values ('x', 100)", sessions);
        expect(name, ROWS, "x=130");
    }

    /** Adds a session for each client of a run. The steps are one virtual second apart. */
    private void replay(JsonNode run, String level) {
        String name = run.path("name").asString() + " at " + level;
        Map<String, Session> sessions = new TreeMap<>();
        Map<String, String> committed = new TreeMap<>();
        Set<String> inserted = new HashSet<>();
        int second = 0;
        for (JsonNode step : run.path("steps")) {
            Session session = sessions.computeIfAbsent(step.path("client").asString(), client -> new Session(level));
            session.sleepUntil(++second);
            switch (step.path("kind").asString()) {
                case "write" -> {
                    String key = step.at("/rows/0/0").asString();
                    session.write(key, step.at("/rows/0/1").asString(), inserted.add(key));
                }
                case "commit" -> {
                    session.commit(NO_ERROR);
                    committed.putAll(session.writes);
                }
                case "abort" -> session.commit(SERIALIZATION_FAILURE);
                default -> session.read(step.path("key"), step.path("rows"));
            }
        }
        run(name, "", sessions);
        expect(name, ROWS, committed.entrySet().stream().map(Object::toString).collect(Collectors.joining(" ")));
    }

    /** Adds concurrent sessions on a new table, after a statement that sets it up. */
    private void run(String name, String setUp, Map<String, Session> sessions) {
        script.append(
                "psql -qc \"drop table if exists accounts; create table accounts (key text primary key, value int); %s\"\n"
                        .formatted(setUp));
        sessions.forEach((client, session) ->
                script.append("psql -qAt > /tmp/%s <<'END' &\n%sEND\n".formatted(client, session.sql)));
        script.append("wait\n");
        sessions.forEach((client, session) -> {
            script.append("echo %s, %s: $(cat /tmp/%2$s)\n".formatted(name, client));
            expected.add(name + ", " + client + ": " + String.join(" ", session.results));
        });
    }

    /** One transaction as a script for psql, and the lines that it must print. */
    private static final class Session {
        final StringBuilder sql = new StringBuilder();
        final List<String> results = new ArrayList<>();
        final Map<String, String> writes = new TreeMap<>();
        private int now;

        Session(String level) {
            sql.append("begin isolation level " + level + ";\n");
        }

        void sleepUntil(int second) {
            sql.append("\\! sleep " + (second - now) + "\n");
            now = second;
        }

        void read(JsonNode keyOrRange, JsonNode rows) {
            String from = keyOrRange.isArray() ? keyOrRange.get(0).asString() : keyOrRange.asString();
            String to = keyOrRange.isArray() ? keyOrRange.get(1).asString() : from;
            sql.append(ROWS + " where key between '%s' and '%s';\n".formatted(from, to));
            rows.forEach(
                    row -> results.add(row.get(0).asString() + "=" + row.get(1).asString()));
        }

        void write(String key, String value, boolean isNew) {
            sql.append(
                    isNew
                            ? "insert into accounts values ('%s', %s);\n".formatted(key, value)
                            : "update accounts set value = %s where key = '%s';\n".formatted(value, key));
            writes.put(key, value);
        }

        void commit(String sqlState) {
            sql.append("commit;\n\\echo :LAST_ERROR_SQLSTATE\n");
            results.add(sqlState);
        }
    }

    /** Returns the lines that a script prints on a node beside a simulated PostgreSQL. Skips the test if this machine cannot run PostgreSQL. */
    private static List<String> output(String script) {
        NativeProgram server;
        NativeProgram client;
        try {
            server = RealServers.postgres();
            // The last sleep keeps the message about the shell's exit out of the output.
            client = NativeProgram.shell(
                    "export PGHOST=db PGUSER=postgres; exec 2> /dev/null; sleep 5\n" + script + "sleep 999");
        } catch (SetupException unavailable) {
            assertTrue(unavailable.isUnsupported(), unavailable::getMessage);
            return abort(unavailable.getMessage());
        }
        List<NodeId> nodes = List.of(new NodeId(0, "db"), new NodeId(1, "client"));
        List<String> lines = new ArrayList<>();
        Simulation simulation = new Simulation(new Seed(1), SimulationConfig.DEFAULT);
        simulation.observe(new Observer() {
            @Override
            public void note(NodeId node, String event, String field, long value, long at) {
                if (node.name().equals("client") && event.startsWith("prints \"")) {
                    lines.add(event.substring("prints \"".length(), event.length() - 1));
                }
            }
        });
        try {
            simulation.add("db", host -> server.create(host, nodes));
            simulation.add("client", host -> client.create(host, nodes));
            simulation.runUntil(Duration.ofMinutes(4));
        } finally {
            simulation.end();
        }
        return lines;
    }
}

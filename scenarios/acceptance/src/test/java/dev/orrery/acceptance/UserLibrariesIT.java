package dev.orrery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.programs.ProgramClients;
import dev.orrery.scenarios.project.Program;
import dev.orrery.scenarios.project.ProjectFiles;
import dev.orrery.sim.system.SystemProvider;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests of a user's code after the program's jar on the class path, with another Jackson than Orrery's and with Logback. */
@Tag("slow")
final class UserLibrariesIT {
    private static final String SOURCE = """
            import dev.orrery.sim.node.*;
            import dev.orrery.sim.system.*;
            import java.util.List;

            public class Own implements SystemProvider {
                public static void main(String[] arguments) {
                    org.slf4j.LoggerFactory.getLogger("own").error("jackson={}", tools.jackson.core.json.PackageVersion.VERSION);
                }

                public String name() { return "own"; }
                public String description() { return "Logs the version of Jackson."; }
                public List<String> operations() { return List.of("read", "write"); }

                public Cluster cluster(List<NodeId> servers, Options options) {
                    return new Cluster() {
                        public Server server(Host host) {
                            return new Server() {
                                public void start() { main(new String[0]); }
                                public void receive(NodeId from, Message request, Reply reply) {}
                            };
                        }

                        public Client client(Host host) {
                            Register register = new Register(List.of());
                            return (operation, timeout, done) -> done.ok(register.call(operation.f(), null, operation.value()));
                        }
                    };
                }
            }

            class Register implements dev.orrery.programs.ProgramClients.Calls {
                private Object stored;

                public Register(List<String> hosts) {}
                public Object call(String f, Object key, Object value) { return f.equals("read") ? stored : (stored = value); }
            }
            """;

    /** A line in Logback's default format, with the version in this module's pom. */
    private static final String LOGGED = "ERROR own -- jackson=3.3.1";

    @TempDir
    private static Path folder = Path.of("");

    private static String classPath = "";

    @BeforeAll
    static void compile() throws Exception {
        Path classes = Files.createDirectory(folder.resolve("classes"));
        List<String> entries = new ArrayList<>(List.of(ProjectFiles.jar().toString(), classes.toString()));
        entries.add(Path.of(ProgramClients.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI())
                .toString());
        try (Stream<Path> libraries = Files.list(ProjectFiles.target().resolve("user-libraries"))) {
            libraries.map(Path::toString).sorted().forEach(entries::add);
        }
        classPath = String.join(File.pathSeparator, entries);
        Path source = Files.writeString(classes.resolve("Own.java"), SOURCE);
        assertEquals(
                0, ToolProvider.getSystemJavaCompiler().run(null, null, null, "-cp", classPath, source.toString()));
        Path services = Files.createDirectories(classes.resolve("META-INF/services"));
        Files.writeString(services.resolve(SystemProvider.class.getName()), "Own");
    }

    @Test
    void systemUsesItsOwnJacksonAndLogger() throws Exception {
        Program.Outcome outcome = orrery(classPath, "run", scenario("own", "{name: own, nodes: 1}"));

        assertEquals(0, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.err().contains(LOGGED), outcome::toString);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void applicationUsesItsOwnJacksonAndLogger() throws Exception {
        String scenario = scenario("program", "{name: program, nodes: 1, options: {main: Own, client: Register}}");

        Program.Outcome outcome = orrery(classPath, "run", scenario, "--seed", "1", "--trace");

        assertEquals(0, outcome.exitCode(), outcome::toString);
        assertTrue(
                Files.readString(folder.resolve("runs/program/0x1/trace.jsonl")).contains(LOGGED), outcome::toString);
    }

    @Test
    void runOfAnUnknownSystemNamesTheClassPath() throws Exception {
        assertNamesTheClassPath(orrery(ProjectFiles.jar().toString(), "run", scenario("unknown", "{name: own}")));
    }

    @Test
    void replayOfAnUnknownSystemNamesTheClassPath() throws Exception {
        orrery(classPath, "run", scenario("stored", "{name: own, nodes: 1}"), "--seed", "1");

        assertNamesTheClassPath(orrery(ProjectFiles.jar().toString(), "replay", "runs/stored/0x1"));
    }

    private static void assertNamesTheClassPath(Program.Outcome outcome) {
        assertEquals(2, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.err().contains("S030") && outcome.err().contains("CLASSPATH"), outcome::toString);
    }

    /** Writes a scenario, and returns its file name. */
    private static String scenario(String name, String system) throws IOException {
        String text = """
                name: %s
                system: %s
                duration: 1s
                workload: {name: register, clients: 1, keys: 1, mix: {read: 1, write: 1}}
                """.formatted(name, system);
        return Files.writeString(folder.resolve(name + ".yaml"), text).toString();
    }

    private static Program.Outcome orrery(String path, String... arguments) throws Exception {
        Stream<String> java = Stream.of(
                ProjectFiles.java().toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                path,
                "dev.orrery.scenarios.cli.Orrery");
        return new Program(Stream.concat(java, Stream.of(arguments)).toList(), folder, Map.of()).run();
    }
}

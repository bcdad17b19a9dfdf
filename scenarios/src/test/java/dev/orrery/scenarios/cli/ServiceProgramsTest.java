package dev.orrery.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs that start, fail to start or never wait. Each run has the seed 1. */
@Tag("long")
@Tag("servers")
final class ServiceProgramsTest extends ServiceRuns {
    private static final String IDLE = "idle: {command: sleep 999}";

    @AfterEach
    void resetProperties() {
        System.clearProperty("orrery.loopSeconds");
        System.clearProperty("orrery.namespaces");
    }

    private void runScript(int exitCode, String script) throws Exception {
        Files.writeString(directory.resolve("test.sh"), script);
        run(exitCode, IDLE, "run: bash -e test.sh", "");
    }

    private String message() throws Exception {
        return result().checks().get(0).message();
    }

    private void assertReplays() {
        String out = CommandLineRun.orrery("replay", file("out/own/0x1")).out();
        assertTrue(out.contains("IDENTICAL"), out);
    }

    private static void require(String program) {
        assumeTrue(Files.isExecutable(Path.of(program)), "this test needs " + program);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void javaReadsItsConfigurationAndKeepsItsMessage(boolean allowsNamespaces) throws Exception {
        System.setProperty("orrery.namespaces", Boolean.toString(allowsNamespaces));
        Files.writeString(directory.resolve("App.java"), """
                class App {
                    public static void main(String[] arguments) {
                        throw new AssertionError("version " + java.util.UUID.randomUUID().version());
                    }
                }""");
        ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, "-proc:none", file("App.java"));
        ToolProvider.findFirst("jar")
                .orElseThrow()
                .run(System.out, System.err, "cfe", file("app.jar"), "App", "-C", file("."), "App.class");
        runScript(1, System.getProperty("java.home") + "/bin/java -jar app.jar");
        assertTrue(message().contains("AssertionError: version 4"), message());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void runtimesRevealNothingElseOfEtc(boolean allowsNamespaces) throws Exception {
        require("/usr/bin/php");
        System.setProperty("orrery.namespaces", Boolean.toString(allowsNamespaces));
        runScript(0, """
                : java /proc/self/exe
                /usr/bin/php -r 'exit(ctype_digit("1") ? 0 : 1);'
                test -z "$(find /etc ! -type d | grep -Ev '^/etc/(alternatives/|java|php/.*/(cli|mods-available)/|.*/cacerts$|host|passwd$|group$|nsswitch|resolv)')"
                for file in /etc/profile /etc/php/*/cli/../../../profile /etc/ssl/openssl.cnf; do
                  if cat $file; then exit 1; fi
                done""");
    }

    @Test
    void gunicornStartsItsWorker() throws Exception {
        require("/usr/bin/gunicorn");
        run(
                0,
                "api: {command: /usr/bin/gunicorn -b 0.0.0.0:80 wsgiref.simple_server:demo_app, ready: {log: Booting}}",
                "run: sleep 1",
                "");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void failedStartNamesAPathOnlyIfItExistsOutside(boolean allowsNamespaces, @TempDir Path outside) throws Exception {
        System.setProperty("orrery.namespaces", Boolean.toString(allowsNamespaces));
        Path settings = outside.toRealPath().resolve("settings");
        String service = "api: {command: cat " + settings + " 2> /dev/null, ready: {port: 80}}";
        run(3, service, "run: sleep 1", "");
        assertFalse(result().notices().toString().contains(settings.toString()));
        Files.createFile(settings);
        assertTrue(orrery(3, "run", file("own.yaml"), "--seed", "1", "--out", file("out"), "--quiet")
                .contains(settings.toString()));
    }

    @Test
    void replayDoesNotDependOnPathsOutside(@TempDir Path outside) throws Exception {
        Path settings = Files.createFile(outside.toRealPath().resolve("settings"));
        runScript(1, "cat " + settings + " 2> /dev/null");
        assertTrue(result().notices().toString().contains(settings.toString()));
        Files.delete(settings);
        assertReplays();
    }

    @ParameterizedTest
    @ValueSource(strings = {":", "echo again >> /data/log"})
    void loopFailsWithItsLastLineAndReplays(String body) throws Exception {
        System.setProperty("orrery.loopSeconds", "1");
        runScript(1, "echo retrying; until test -e /ready; do " + body + "; done");
        assertTrue(message().matches("test .* 1 s .*retrying.*"), message());
        assertReplays();
    }

    @Test
    void burstsBelowTheLimitPassAndLeaveNoTrace() throws Exception {
        System.setProperty("orrery.loopSeconds", "1");
        runScript(0, "for burst in 1 2; do for i in {1..125000}; do test -e /; done; sleep 3; done");
        assertFalse(Files.exists(directory.resolve("out/own/0x1/trace.jsonl")));
    }

    @Test
    void loopWithADeadlinePasses() throws Exception {
        runScript(0, "while ((SECONDS < 3)); do test -e /; done");
        assertTrue(Files.readString(directory.resolve("out/own/0x1/nodes.log")).contains(" 1s "));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void privateConfigurationOfARuntimeStaysHidden(boolean allowsNamespaces, @TempDir Path jdk) throws Exception {
        System.setProperty("orrery.namespaces", Boolean.toString(allowsNamespaces));
        String install = """
                umask 022; mkdir bin lib conf; cp /bin/cat bin/java
                touch lib/libjava.so conf/public conf/password; chmod 600 conf/password""";
        assertEquals(
                0,
                new ProcessBuilder("sh", "-ec", install)
                        .directory(jdk.toFile())
                        .start()
                        .waitFor());
        runScript(0, "JDK/bin/java JDK/conf/public; ! JDK/bin/java JDK/conf/password".replace("JDK", jdk.toString()));
    }

    @Test
    void threadThatKeepsWakingItselfLetsOthersRun() throws Exception {
        require("/usr/bin/python3");
        runScript(0, """
                /usr/bin/python3 -c '
                import _thread, os
                done, file = [], os.eventfd(0, os.EFD_NONBLOCK)
                _thread.start_new_thread(done.append, (1,))
                while not done: os.eventfd_write(file, 1)
                assert os.eventfd_read(file) < 1000'""");
    }

    /** Runs a program that only computes in a second JVM, disturbs that JVM, and returns its exit code. */
    private int disturbed(Consumer<ProcessHandle> disturbance) throws Exception {
        Files.writeString(
                directory.resolve("test.sh"),
                "echo computing; sleep 1; exec bash -c 'while ((1)); do ((1)); done' busy");
        Files.writeString(
                directory.resolve("own.yaml"),
                "{name: own, duration: 5s, services: {" + IDLE + "}, test: bash test.sh}");
        Process orrery = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-Dorrery.loopSeconds=60",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Orrery.class.getName(),
                        "run",
                        file("own.yaml"),
                        "--seed=1",
                        "--out=" + file("out"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        while (orrery.isAlive()
                && orrery.descendants()
                        .noneMatch(each -> each.info().commandLine().orElse("").endsWith(" busy"))) {
            Thread.sleep(100);
        }
        disturbance.accept(orrery.toHandle());
        return orrery.waitFor();
    }

    @Test
    void interruptedLoopKeepsItsLog() throws Exception {
        disturbed(ProcessHandle::destroy);
        assertTrue(result().outcome().interrupted());
        assertTrue(Files.readString(directory.resolve("out/own/0x1/nodes.log")).contains("computing"));
    }

    @Test
    void supervisorThatTheMachineKillsIsInconclusive() throws Exception {
        assertEquals(3, disturbed(orrery -> orrery.children().forEach(ProcessHandle::destroyForcibly)));
    }
}

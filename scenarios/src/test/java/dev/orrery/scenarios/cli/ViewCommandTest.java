package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.browser.PageServer;
import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ViewCommandTest {
    @TempDir
    private Path folder = Path.of("");

    @Test
    void folderWithoutARunIsAUsageError() {
        assertEquals(
                new Outcome(
                        2,
                        "",
                        "error: " + folder
                                + " is not a run directory: it has no result.json\ntry: orrery view --help\n"),
                orrery("view", folder.toString()));
        assertEquals(
                new Outcome(2, "", "error: --port must be from 0 to 65535, not 70000\ntry: orrery view --help\n"),
                orrery("view", folder.toString(), "--port", "70000"));
    }

    @Test
    void portInUseIsAUsageError() throws IOException {
        Files.writeString(folder.resolve("report.html"), "<p>the page</p>");
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = taken.getLocalPort();

            Outcome outcome = orrery("view", folder.toString(), "--port", Integer.toString(port));

            assertEquals(
                    new Outcome(
                            2,
                            "",
                            "error: port " + port
                                    + " is in use: choose another port, or 0 for any free port\ntry: orrery view"
                                    + " --help\n"),
                    outcome);
        }
    }

    /** The port is in use, so the command ends as soon as it has chosen its page. */
    @Test
    void outdatedPageThatMayNotBeReplacedIsShownAsItIs() throws IOException {
        orrery("run", "bugs/raft-vote-without-log-check-shrunk", "--seed", "1", "--out", folder.toString());
        Path page =
                Files.writeString(folder.resolve("bugs/raft-vote-without-log-check-shrunk/0x1/report.html"), "mine");
        Files.setLastModifiedTime(page, FileTime.fromMillis(0));
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String port = Integer.toString(taken.getLocalPort());

            Outcome outcome = orrery("view", page.resolveSibling("").toString(), "--port", port);

            assertTrue(outcome.err().contains("error: port " + port), outcome::toString);
            assertEquals("mine", Files.readString(page));
        }
    }

    @Test
    void pageIsServed() throws IOException {
        Path page = Files.writeString(folder.resolve("report.html"), "<p>the page</p>");
        try (PageServer server = PageServer.start(page, 0)) {
            assertTrue(get(server.address(), "/", "127.0.0.1").endsWith("\r\n\r\n<p>the page</p>"));
            assertTrue(get(server.address(), "/", "localhost").startsWith("HTTP/1.1 200 "));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/report.html", "/../result.json", "/%2e%2e/result.json", "/charts/", "/result.json"})
    void otherPathsAreNotFound(String path) throws IOException {
        Path page = Files.writeString(folder.resolve("report.html"), "<p>the page</p>");
        try (PageServer server = PageServer.start(page, 0)) {
            assertTrue(get(server.address(), path, "127.0.0.1").startsWith("HTTP/1.1 404 "), path);
        }
    }

    @Test
    void requestWithAForeignHostIsForbidden() throws IOException {
        Path page = Files.writeString(folder.resolve("report.html"), "<p>the page</p>");
        try (PageServer server = PageServer.start(page, 0)) {
            assertTrue(get(server.address(), "/", "elsewhere.example").startsWith("HTTP/1.1 403 "));
            assertThrows(
                    IOException.class,
                    () -> PageServer.start(page, server.address().getPort()).close());
        }
    }

    @Test
    void clientWithHalfARequestDoesNotBlockOthers() throws IOException {
        Path page = Files.writeString(folder.resolve("report.html"), "<p>the page</p>");
        try (PageServer server = PageServer.start(page, 0);
                Socket half =
                        new Socket(server.address().getHost(), server.address().getPort())) {
            half.getOutputStream().write("GET / HT".getBytes(StandardCharsets.US_ASCII));
            assertTrue(get(server.address(), "/", "127.0.0.1").startsWith("HTTP/1.1 200 "));
        }
    }

    /** Returns the whole response. Java's HTTP client does not allow a foreign host or a path with "..". */
    private static String get(URI address, String path, String host) throws IOException {
        try (Socket socket = new Socket(address.getHost(), address.getPort())) {
            String question = "GET " + path + " HTTP/1.1\r\nHost: " + host + ":" + address.getPort()
                    + "\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(question.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}

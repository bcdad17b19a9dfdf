package com.example;

import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** One of two servers that copy each write to the other one, and answer the client even if that fails. */
final class PairServer {
    private static final int TIMEOUT_MILLIS = 500;
    private static final Map<String, String> VALUES = new ConcurrentHashMap<>();

    private PairServer() {}

    static void serve(String other) throws IOException {
        LineServer.serve(7000, words -> {
            if (words[0].equals("read")) {
                return VALUES.getOrDefault(words[1], "-");
            }
            VALUES.put(words[1], words[2]);
            if (words[0].equals("write")) {
                copy(other, words[1], words[2]);
            }
            return "ok";
        });
    }

    private static void copy(String other, String key, String value) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(other, 7000), TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            new PrintWriter(socket.getOutputStream(), true, StandardCharsets.UTF_8)
                    .println("copy " + key + " " + value);
            socket.getInputStream().readNBytes("ok\n".length());
        } catch (IOException failed) {
            System.err.println("no copy of " + key + ": " + failed.getMessage());
        }
    }
}

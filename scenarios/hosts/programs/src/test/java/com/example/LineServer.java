package com.example;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Answers lines, as {@link KvServer} does, with any store behind it. */
final class LineServer {
    private LineServer() {}

    /** A store. */
    interface Store {
        /** Returns the answer to the words of a line. After an exception the client does not know whether its operation took effect. */
        String answer(String... words) throws Exception;
    }

    /** Serves until the process is killed. */
    static void serve(int port, Store store) throws IOException {
        ExecutorService pool = Executors.newCachedThreadPool();
        try (ServerSocket server = new ServerSocket(port)) {
            while (true) {
                Socket socket = server.accept();
                pool.execute(() -> serve(socket, store));
            }
        }
    }

    private static void serve(Socket socket, Store store) {
        try (socket;
                BufferedReader in =
                        new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
                PrintWriter out = new PrintWriter(socket.getOutputStream(), true, StandardCharsets.UTF_8)) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                out.println(store.answer(line.split(" ", -1)));
            }
        } catch (Exception broken) {
            // The client connects again.
        }
    }
}

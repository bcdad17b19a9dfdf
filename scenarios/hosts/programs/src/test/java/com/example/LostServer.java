package com.example;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/** A server that is killed, and a client that prints what becomes of its connections. */
public final class LostServer {
    private static final int SERVED = 4;
    private static final int TIMEOUT_MILLIS = 5_000;
    private static final List<Socket> OPEN = new ArrayList<>();

    private LostServer() {}

    /** Accepts four connections, reads one byte of each, sends one byte back, and waits for its end. */
    public static void serve(String host, int port) throws Exception {
        try (ServerSocket server = new ServerSocket(port, 50, InetAddress.getByName(host))) {
            System.out.println("port " + server.getLocalPort());
            for (int i = 0; i < SERVED; i++) {
                Socket socket = server.accept();
                OPEN.add(socket);
                socket.getInputStream().read();
                socket.getOutputStream().write('!');
            }
            Thread.sleep(100_000);
        }
    }

    private static Socket connect(String host, int port, int bytes) throws IOException {
        Socket socket = new Socket();
        socket.connect(new InetSocketAddress(host, port), TIMEOUT_MILLIS);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.getOutputStream().write(new byte[bytes]);
        return socket;
    }

    private interface Step {
        Object run() throws IOException;
    }

    private static void print(String name, Step step) {
        try {
            System.out.println(name + ": " + step.run());
        } catch (IOException failed) {
            System.out.println(name + ": " + failed);
        }
    }

    /** Connects, waits until the server is killed, and prints what happens. */
    public static void call(String host, int port) throws Exception {
        Socket idle = connect(host, port, 1);
        Socket unread = connect(host, port, 2);
        Socket written = connect(host, port, 1);
        Socket waiting = connect(host, port, 1);
        Socket unaccepted = connect(host, port, 1);
        InputStream in = idle.getInputStream();
        for (Socket each : List.of(idle, unread, waiting)) {
            each.getInputStream().read();
        }
        System.out.println("connected");
        print("idle", in::read);
        Thread.sleep(500);
        print("again", in::read);
        OutputStream out = idle.getOutputStream();
        for (int i = 1; i <= 3; i++) {
            print("write " + i, () -> {
                out.write(1);
                return "done";
            });
            Thread.sleep(100);
        }
        print(
                "with bytes that the server had not read",
                () -> unread.getInputStream().read());
        print("what the server had written", () -> written.getInputStream().read());
        print("its end", () -> written.getInputStream().read());
        print("not accepted", () -> unaccepted.getInputStream().read());
        print("new connection", () -> connect(host, port, 1));
        print("waiting", () -> waiting.getInputStream().read());
    }

    /** Serves on a free port of the loopback address, or calls this port. */
    public static void main(String... arguments) throws Exception {
        if (arguments.length == 0) {
            serve("127.0.0.1", 0);
        } else {
            call("127.0.0.1", Integer.parseInt(arguments[0]));
        }
    }
}

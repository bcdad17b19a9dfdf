package comparison;

import static comparison.Steps.*;

import java.io.*;
import java.net.*;
import java.nio.*;
import java.security.*;
import java.util.*;
import java.util.concurrent.*;
import javax.crypto.*;
import javax.crypto.spec.*;
import javax.net.ssl.*;

/** TLS between servers and clients, and the cryptography around it. */
public final class Secure {
    private Secure() {}

    public static void main(String... names) {
        run(Secure.class, names);
    }

    static final InetAddress LO = InetAddress.getLoopbackAddress();

    interface Session {
        void run(SSLSocket server, SSLSocket client) throws Throwable;
    }

    static void connect(Action2 configure, Session session) throws Exception {
        SSLContext x = Tls.context();
        SSLServerSocket l = (SSLServerSocket) x.getServerSocketFactory().createServerSocket(0, 50, LO);
        SSLSocket c = (SSLSocket) x.getSocketFactory().createSocket(LO, l.getLocalPort());
        SSLSocket s = (SSLSocket) l.accept();
        configure.run(s, c);
        Thread t = start("server", s::startHandshake);
        attempt("handshake", c::startHandshake);
        t.join(1000);
        attempt("session", () -> session.run(s, c));
        s.close();
        c.close();
    }

    interface Action2 {
        void run(SSLSocket server, SSLSocket client) throws Exception;
    }

    static void versions() throws Exception {
        for (String v : List.of("TLSv1.2", "TLSv1.3")) {
            connect((s, c) -> c.setEnabledProtocols(new String[] {v}), (s, c) -> {
                c.getOutputStream().write(1);
                print(s.getInputStream().read() + " " + s.getSession().getProtocol());
            });
        }
    }

    static void clientCertificate() throws Exception {
        connect(
                (s, c) -> s.setNeedClientAuth(true),
                (s, c) -> print(s.getSession().getPeerCertificates().length > 0));
    }

    static void applicationProtocol() throws Exception {
        connect(
                (s, c) -> {
                    for (SSLSocket each : List.of(s, c)) {
                        SSLParameters p = each.getSSLParameters();
                        p.setApplicationProtocols(each == s ? new String[] {"h2", "x"} : new String[] {"x"});
                        each.setSSLParameters(p);
                    }
                },
                (s, c) -> print(c.getApplicationProtocol() + " " + s.getApplicationProtocol()));
    }

    static void noCommonVersion() throws Exception {
        SSLContext x = Tls.context();
        SSLServerSocket l = (SSLServerSocket) x.getServerSocketFactory().createServerSocket(0, 50, LO);
        l.setEnabledProtocols(new String[] {"TLSv1.2"});
        Thread t = start("server", () -> {
            try {
                ((SSLSocket) l.accept()).startHandshake();
            } catch (SSLException e) {
                print("server " + e.getClass().getSimpleName());
            }
        });
        SSLSocket c = (SSLSocket) x.getSocketFactory().createSocket(LO, l.getLocalPort());
        c.setEnabledProtocols(new String[] {"TLSv1.3"});
        try {
            c.startHandshake();
        } catch (IOException e) {
            t.join();
            print("client " + e.getClass().getSimpleName());
        }
    }

    static void closedWithoutNotice() throws Exception {
        SSLContext x = Tls.context();
        ServerSocket l = new ServerSocket(0, 50, LO);
        start(() -> {
            Socket plain = l.accept();
            SSLSocket s = (SSLSocket) x.getSocketFactory().createSocket(plain, null, true);
            s.setUseClientMode(false);
            s.startHandshake();
            s.getOutputStream().write(1);
            sleep(50);
            plain.close();
        });
        SSLSocket c = (SSLSocket) x.getSocketFactory().createSocket(LO, l.getLocalPort());
        print(c.getInputStream().read());
        result("end", () -> c.getInputStream().read());
    }

    static void plainClientOfATlsServer() throws Exception {
        SSLServerSocket l =
                (SSLServerSocket) Tls.context().getServerSocketFactory().createServerSocket(0, 50, LO);
        Thread t = start("server", () -> {
            try {
                l.accept().getInputStream().read();
            } catch (SSLException e) {
                print("server " + e.getMessage());
            }
        });
        Socket c = new Socket(LO, l.getLocalPort());
        c.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes());
        t.join();
        print(c.getInputStream().read() >= 0);
    }

    static void readTimeoutInTls() throws Exception {
        connect((s, c) -> {}, (s, c) -> {
            c.setSoTimeout(100);
            print(duration(() -> c.getInputStream().read()));
            s.getOutputStream().write(5);
            print(c.getInputStream().read());
        });
    }

    static void halfClosed() throws Exception {
        connect((s, c) -> {}, (s, c) -> {
            c.getOutputStream().write("abc".getBytes());
            c.shutdownOutput();
            print(new String(s.getInputStream().readAllBytes()));
            s.getOutputStream().write(7);
            s.shutdownOutput();
            print(c.getInputStream().read() + " " + c.getInputStream().read());
        });
    }

    static void resumedSession() throws Exception {
        SSLContext x = Tls.context();
        SSLServerSocket l = (SSLServerSocket) x.getServerSocketFactory().createServerSocket(0, 50, LO);
        l.setEnabledProtocols(new String[] {"TLSv1.2"});
        start(() -> {
            while (true) {
                Socket s = l.accept();
                s.getInputStream().read();
                s.getOutputStream().write(1);
                s.close();
            }
        });
        Set<Long> created = new HashSet<>();
        for (int i = 0; i < 3; i++) {
            try (SSLSocket c = (SSLSocket) x.getSocketFactory().createSocket("localhost", l.getLocalPort())) {
                c.getOutputStream().write(1);
                c.getInputStream().read();
                created.add(c.getSession().getCreationTime());
            }
            sleep(20);
        }
        print(created.size());
    }

    static void engines() throws Exception {
        SSLContext x = Tls.context();
        SSLEngine c = x.createSSLEngine("a", 1);
        SSLEngine s = x.createSSLEngine();
        c.setUseClientMode(true);
        s.setUseClientMode(false);
        ByteBuffer toServer = ByteBuffer.allocate(40_000);
        ByteBuffer toClient = ByteBuffer.allocate(40_000);
        ByteBuffer got = ByteBuffer.allocate(40_000);
        ByteBuffer none = ByteBuffer.allocate(0);
        ByteBuffer message = ByteBuffer.wrap("hello".getBytes());
        for (int i = 0; i < 50 && got.position() == 0; i++) {
            boolean ready = c.getHandshakeStatus() == SSLEngineResult.HandshakeStatus.NOT_HANDSHAKING;
            c.wrap(ready ? message : none, toServer);
            toServer.flip();
            s.unwrap(toServer, got);
            toServer.compact();
            for (SSLEngine e : List.of(s, c)) {
                for (Runnable task = e.getDelegatedTask(); task != null; task = e.getDelegatedTask()) {
                    task.run();
                }
            }
            s.wrap(none, toClient);
            toClient.flip();
            c.unwrap(toClient, ByteBuffer.allocate(40_000));
            toClient.compact();
            for (Runnable task = c.getDelegatedTask(); task != null; task = c.getDelegatedTask()) {
                task.run();
            }
        }
        print(new String(got.array(), 0, got.position()));
    }

    static void digests() throws Exception {
        print(HexFormat.of()
                .formatHex(MessageDigest.getInstance("SHA-256").digest("a".getBytes()))
                .substring(0, 16));
        Mac m = Mac.getInstance("HmacSHA256");
        m.init(new SecretKeySpec(new byte[32], "x"));
        print(HexFormat.of().formatHex(m.doFinal("a".getBytes())).substring(0, 16));
    }

    static void encryption() throws Exception {
        KeyGenerator g = KeyGenerator.getInstance("AES");
        g.init(256);
        SecretKey k = g.generateKey();
        Cipher c = Cipher.getInstance("AES/GCM/NoPadding");
        c.init(Cipher.ENCRYPT_MODE, k);
        byte[] out = c.doFinal("secret".getBytes());
        Cipher d = Cipher.getInstance("AES/GCM/NoPadding");
        d.init(Cipher.DECRYPT_MODE, k, new GCMParameterSpec(128, c.getIV()));
        print(new String(d.doFinal(out)) + " " + out.length);
        out[0]++;
        d.init(Cipher.DECRYPT_MODE, k, new GCMParameterSpec(128, c.getIV()));
        attempt("changed", () -> d.doFinal(out));
    }

    static void signatures() throws Exception {
        KeyPair k = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        Signature s = Signature.getInstance("Ed25519");
        s.initSign(k.getPrivate());
        s.update("a".getBytes());
        byte[] signed = s.sign();
        s.initVerify(k.getPublic());
        s.update("a".getBytes());
        print(s.verify(signed) + " " + signed.length);
    }

    static void keyStoreFile() throws Exception {
        KeyStore k = KeyStore.getInstance("PKCS12");
        k.load(null, null);
        k.setEntry(
                "key",
                new KeyStore.SecretKeyEntry(new SecretKeySpec(new byte[16], "AES")),
                new KeyStore.PasswordProtection("p".toCharArray()));
        try (OutputStream out = new FileOutputStream("keys.p12")) {
            k.store(out, "p".toCharArray());
        }
        KeyStore l = KeyStore.getInstance(new File("keys.p12"), "p".toCharArray());
        print(Collections.list(l.aliases()) + " "
                + l.getKey("key", "p".toCharArray()).getAlgorithm());
        attempt("password", () -> KeyStore.getInstance(new File("keys.p12"), "q".toCharArray()));
    }

    static void trustStoreByProperty() throws Exception {
        KeyStore k = KeyStore.getInstance("PKCS12");
        k.load(new ByteArrayInputStream(Base64.getDecoder().decode(Tls.KEYS)), "secret".toCharArray());
        try (OutputStream out = new FileOutputStream("trust.p12")) {
            k.store(out, "secret".toCharArray());
        }
        for (String kind : List.of("key", "trust")) {
            System.setProperty("javax.net.ssl." + kind + "Store", "trust.p12");
            System.setProperty("javax.net.ssl." + kind + "StorePassword", "secret");
        }
        ServerSocket l = SSLServerSocketFactory.getDefault().createServerSocket(0, 50, LO);
        start(() -> l.accept().getOutputStream().write(3));
        print(SSLSocketFactory.getDefault()
                .createSocket(LO, l.getLocalPort())
                .getInputStream()
                .read());
    }
}

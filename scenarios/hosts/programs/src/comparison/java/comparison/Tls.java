package comparison;

import static comparison.Steps.*;

import java.io.*;
import java.net.*;
import java.security.*;
import java.util.*;
import javax.net.ssl.*;

/** TLS with a certificate made for these programs. */
public final class Tls {
    private Tls() {}

    public static void main(String... names) {
        run(Tls.class, names);
    }

    static final String KEYS =
            "MIID9gIBAzCCA6AGCSqGSIb3DQEHAaCCA5EEggONMIIDiTCCASAGCSqGSIb3DQEHAaCCAREEggENMIIBCTCCAQUGCyqGSIb3DQEMCgECoIG9MIG6MGYGCSqGSIb3DQEFDTBZMDgGCSqGSIb3DQEFDDArBBSlCW/r1hMVwPHn/rtR+4rHENnRHwICJxACASAwDAYIKoZIhvcNAgkFADAdBglghkgBZQMEASoEEOra0Ws5M77zCY0Kv62/Kd4EUMdzqX5UyBPs9kUf9AwmBYZc29N2ulFMEScfv+XK/pF36aWUUTGn7jlgfRBqPye89xvln3hU84pECAJ4zl/p3YzIhV3E/DykpE+Iz+m5kt79MTYwEQYJKoZIhvcNAQkUMQQeAgB0MCEGCSqGSIb3DQEJFTEUBBJUaW1lIDE3OTc5NTIzODEyMTkwggJhBgkqhkiG9w0BBwagggJSMIICTgIBADCCAkcGCSqGSIb3DQEHATBmBgkqhkiG9w0BBQ0wWTA4BgkqhkiG9w0BBQwwKwQUUMCHxJFbnIdckaWx+YR+bFqwoZkCAicQAgEgMAwGCCqGSIb3DQIJBQAwHQYJYIZIAWUDBAEqBBA5kEkTZ8jHYPcpSwjxImZVgIIB0IauuDMcvXOThoe8qX4Pr0LiFJJCjzRfr22Pc4a6h58pvjioAoxkIN9eHEzEn8AmRhidqOge4AXjjjbLKH6mhHtfLH06NipefWCVA/3JVtnAKc83KgXHRtPqlKWeERxeITZgstYjl3vSZW2aMk3otvMTilNnSpUdTwBOlva0tQfwdBOj0eT2/Q8zHK74vC7sJUYDj6fKZaqttdUQBmlG/y8hZ46aAUBk40Fc89sQtwHVUadzvqrNi2C2f/S5V5CqiWuiii2IyQTdkoAvWvaFBFG/BpyOL/Ezb4KVblHEU0F/pu3wZZHj0qatyWBBdXBgEwuJQL0k8j4qedgH1d4ZphGgSoEEEEBXS9ETDxDs3mZMtWAXONcULLbz7SeKy+IO+JhRqR50XSEfj9BWOeOi2eub6M8iUPcCOq35vzCNoa6kfRQWZozkvY+gHMc4y5YT/QJNNtS913C0AcxDE5DiSUXxm+97G/kaZ4Jcl/9YFY0S5GgbN00soaNT/jIFlASTqrYMq+nMydmwpiwBX6A+of6tdCI3OBT3zlhS3ZkY3+vP7LIXIs3Rfs8+IQqwbCus4HCabn3cVwdUjmGo0QqO1sDb4Pxjj/jaWbofFWKHkIW1ME0wMTANBglghkgBZQMEAgEFAAQgLcr6N7NIigS3ssM+eAZ2+anLE9paKv7zFkkSTwxfZvQEFOdCQipo6yXKqH5SoIqIBKJv5GnAAgInEA==";

    static SSLContext context() throws Exception {
        KeyStore k = KeyStore.getInstance("PKCS12");
        k.load(new ByteArrayInputStream(Base64.getDecoder().decode(KEYS)), "secret".toCharArray());
        KeyManagerFactory m = KeyManagerFactory.getInstance("PKIX");
        m.init(k, "secret".toCharArray());
        TrustManagerFactory t = TrustManagerFactory.getInstance("PKIX");
        t.init(k);
        SSLContext c = SSLContext.getInstance("TLS");
        c.init(m.getKeyManagers(), t.getTrustManagers(), null);
        return c;
    }

    static void sockets() throws Exception {
        SSLContext x = context();
        InetAddress lo = InetAddress.getLoopbackAddress();
        ServerSocket l = x.getServerSocketFactory().createServerSocket(0, 50, lo);
        start(() -> {
            Socket s = l.accept();
            int b;
            while ((b = s.getInputStream().read()) >= 0) {
                s.getOutputStream().write(b + 1);
                s.getOutputStream().flush();
            }
            s.close();
            print("server saw the end");
        });
        SSLSocket c = (SSLSocket) x.getSocketFactory().createSocket(lo, l.getLocalPort());
        c.startHandshake();
        print(c.getSession().getProtocol());
        c.getOutputStream().write(5);
        print(c.getInputStream().read());
        c.setSoTimeout(200);
        print(duration(() -> c.getInputStream().read()));
        c.close();
        sleep(100);
    }

    static void untrusted() throws Exception {
        SSLContext x = context();
        InetAddress lo = InetAddress.getLoopbackAddress();
        ServerSocket l = x.getServerSocketFactory().createServerSocket(0, 50, lo);
        start(() -> {
            Socket s = l.accept();
            s.getInputStream().read();
        });
        SSLSocket c = (SSLSocket) SSLContext.getDefault().getSocketFactory().createSocket(lo, l.getLocalPort());
        try {
            c.startHandshake();
        } catch (SSLException e) {
            print(e.getClass());
        }
        sleep(50);
    }

    static void https() throws Exception {
        SSLContext x = context();
        var s = com.sun.net.httpserver.HttpsServer.create(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        s.setHttpsConfigurator(new com.sun.net.httpserver.HttpsConfigurator(x));
        s.createContext("/", e -> {
            e.sendResponseHeaders(200, 2);
            e.getResponseBody().write("hi".getBytes());
            e.close();
        });
        s.setExecutor(java.util.concurrent.Executors.newCachedThreadPool());
        s.start();
        var c = java.net.http.HttpClient.newBuilder().sslContext(x).build();
        result(
                "https",
                () -> c.send(
                                java.net.http.HttpRequest.newBuilder(URI.create("https://localhost:"
                                                + s.getAddress().getPort() + "/"))
                                        .build(),
                                java.net.http.HttpResponse.BodyHandlers.ofString())
                        .body());
    }

    static void tls() throws Exception {
        result("SSLContext", () -> javax.net.ssl.SSLContext.getDefault().getProtocol());
    }
}

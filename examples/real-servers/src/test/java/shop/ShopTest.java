package shop;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.junit.SimulationTest;
import dev.orrery.programs.ActiveFault;
import dev.orrery.programs.Node;
import dev.orrery.programs.Pending;
import dev.orrery.programs.PostgresNode;
import dev.orrery.programs.Sim;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;

class ShopTest {
    private static final String FIXED = System.getProperty("fixed", "false");

    private static Node startShop(Sim sim, PostgresNode db) {
        Node shop = sim.start("shop", Shop.class, "--spring.datasource.url=" + db.url() + "&socketTimeout=2", "--fixed=" + FIXED);
        sim.await(() -> shop.get(8080, "/orders").statusCode() == 200);
        return shop;
    }

    private static int post(String path, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://shop:8080" + path)).POST(BodyPublishers.ofString(body)).build();
        return HttpClient.newHttpClient().send(request, BodyHandlers.discarding()).statusCode();
    }

    @SimulationTest(seeds = 5)
    void concurrentBuyersEachTakeAnItem(Sim sim) throws Exception {
        PostgresNode db = sim.postgres("db").sql("shop.sql");
        Node shop = startShop(sim, db), alice = sim.start("alice"), bob = sim.start("bob");
        sim.sleep(ofSeconds(1));

        Pending<Integer, Exception> first = alice.submit(() -> post("/stock/7/take", "1"));
        assertEquals(200, bob.call(() -> post("/stock/7/take", "1")));
        assertEquals(200, first.get());

        assertEquals("98", shop.get(8080, "/stock/7").body(), "the stock");
    }

    @SimulationTest(seeds = 5)
    void orderIsStoredOnce(Sim sim) throws Exception {
        PostgresNode db = sim.postgres("db").sql("shop.sql");
        Node shop = startShop(sim, db), alice = sim.start("alice");

        // The commit waits for the disk, so its response comes only when the network is down.
        ActiveFault stall = sim.stallDisk(db);
        Pending<Integer, Exception> order = alice.submit(() -> post("/orders/7", "request-1"));
        sim.sleep(ofMillis(100));
        try (ActiveFault partition = sim.partition(shop, db)) {
            stall.close();
            sim.sleep(ofSeconds(3));
        }
        assertEquals(200, order.get());

        assertEquals("1", shop.get(8080, "/orders").body(), "the number of orders");
    }
}

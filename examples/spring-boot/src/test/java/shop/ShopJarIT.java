package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.junit.SimulationTest;
import dev.orrery.programs.Node;
import dev.orrery.programs.Sim;

class ShopJarIT {
    @SimulationTest(seeds = 2)
    void stockSurvivesAKill(Sim sim) throws Exception {
        Node shop = sim.startJar("shop", "target/shop-1-app.jar", "--spring.datasource.url=jdbc:h2:./shop;WRITE_DELAY=0");
        sim.await(() -> shop.printed("Started Shop"));
        assertEquals(200, shop.put(8080, "/stock/7", "42").statusCode());

        sim.kill(shop);
        sim.restart(shop);
        sim.await(() -> shop.printed("Started Shop"));
        assertEquals("[42]", shop.get(8080, "/stock/7").body());
    }
}

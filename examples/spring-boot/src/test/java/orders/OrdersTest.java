package orders;

import dev.orrery.junit.SimulationTest;
import dev.orrery.junit.Trial;
import dev.orrery.programs.FlakyService;
import dev.orrery.programs.Program;
import java.util.List;
import org.springframework.web.client.RestClient;

public class OrdersTest {
    public static final String DATABASE = "--spring.datasource.url=jdbc:h2:./shop;WRITE_DELAY=0";

    @SimulationTest(seeds = 20)
    void everyOrderIsPaidOnce(Trial trial) {
        run(trial, Program.server((self, all) -> Orders.main(new String[] {DATABASE})));
    }

    public static void run(Trial trial, Program shop) {
        trial.program("shop", shop)
                .program("payment", Program.server((self, all) -> FlakyService.serve(8080, 10)))
                .clients(2, Program.client(servers -> OrdersTest::call))
                .exactlyOnce("shop", "payment")
                .rate(10)
                .faults("[{kill: {disk: keep, restart-after: 500ms}, every: 4s}]")
                .run();
    }

    /** Adds an order to the shop, or reads the orders of a service. */
    static Object call(String f, Object service, Object order) {
        RestClient http = RestClient.create();
        if (f.equals("add")) {
            http.post()
                    .uri("http://shop:8080")
                    .body(order.toString())
                    .retrieve()
                    .toBodilessEntity();
            return null;
        }
        return List.of(http.get().uri("http://" + service + ":8080").retrieve().body(Long[].class));
    }
}

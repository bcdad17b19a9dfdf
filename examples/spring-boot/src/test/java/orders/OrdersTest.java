package orders;

import dev.orrery.junit.SimulationTest;
import dev.orrery.junit.Trial;
import dev.orrery.programs.FlakyService;
import dev.orrery.programs.Program;
import dev.orrery.programs.ProgramClients;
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
                .clients(2, Program.client(servers -> new Customer()))
                .exactlyOnce("shop", "payment")
                .rate(10)
                .faults("[{kill: {disk: keep, restart-after: 500ms}, every: 4s}]")
                .run();
    }

    /** A client that adds orders to the shop, and reads the orders of each service. */
    static class Customer implements ProgramClients.Lists {
        @Override
        public void add(long order) {
            RestClient shop = RestClient.create("http://shop:8080");
            shop.post().body(Long.toString(order)).retrieve().toBodilessEntity();
        }

        @Override
        public List<Long> read(String service) {
            RestClient http = RestClient.create("http://" + service + ":8080");
            return List.of(http.get().retrieve().body(Long[].class));
        }
    }
}

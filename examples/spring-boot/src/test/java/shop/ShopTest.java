package shop;

import dev.orrery.junit.SimulationTest;
import dev.orrery.junit.Trial;
import dev.orrery.programs.Program;
import dev.orrery.programs.ProgramClients;
import java.util.List;
import org.springframework.web.client.RestClient;

class ShopTest {
    static final String DATABASE = "--spring.datasource.url=jdbc:h2:./shop";

    @SimulationTest(seeds = 20)
    void stockSurvivesTheEndOfTheProcess(Trial trial) {
        Program shop = Program.server((self, all) -> Shop.main(new String[] {DATABASE}));
        trial.servers(1, shop)
                .clients(2, Program.client(Customer::new))
                .faults("[{kill: {disk: keep, restart-after: 500ms}, every: 3s}]")
                .run();
    }

    /** A client that writes and reads the stock of items. */
    static class Customer implements ProgramClients.Registers {
        private final RestClient shop;

        Customer(List<String> servers) {
            shop = RestClient.create("http://" + servers.get(0) + ":8080");
        }

        @Override
        public void write(long item, long amount) {
            shop.put().uri("/stock/{item}", item).body(Long.toString(amount)).retrieve().toBodilessEntity();
        }

        @Override
        public Long read(long item) {
            Long[] found = shop.get().uri("/stock/{item}", item).retrieve().body(Long[].class);
            return found.length == 0 ? null : found[0];
        }
    }
}

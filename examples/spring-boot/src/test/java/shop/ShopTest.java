package shop;

import dev.orrery.junit.SimulationTest;
import dev.orrery.junit.Trial;
import dev.orrery.programs.Program;
import dev.orrery.programs.ProgramClients;
import java.util.List;
import org.springframework.web.client.RestClient;

class ShopTest {
    @SimulationTest(seeds = 20)
    void stockSurvivesTheEndOfTheProcess(Trial trial) {
        trial.servers(
                        1,
                        Program.server((self, all) ->
                                Shop.main(new String[] {"--spring.datasource.url=jdbc:h2:./shop"})))
                .clients(2, Program.client(Customer::new))
                .faults("[{kill: {disk: keep, restart-after: 500ms}, every: 3s}]")
                .run();
    }

    /** Writes and reads the stock of items. */
    static class Customer implements ProgramClients.Calls {
        private final RestClient shop;

        Customer(List<String> servers) {
            shop = RestClient.create("http://" + servers.get(0) + ":8080");
        }

        @Override
        public Object call(String f, Object item, Object amount) {
            if (f.equals("write")) {
                shop.put()
                        .uri("/stock/{item}", item)
                        .body(amount.toString())
                        .retrieve()
                        .toBodilessEntity();
                return null;
            }
            Long[] found = shop.get().uri("/stock/{item}", item).retrieve().body(Long[].class);
            return found.length == 0 ? null : found[0];
        }
    }
}

package outbox;

import dev.orrery.junit.SimulationTest;
import dev.orrery.junit.Trial;
import dev.orrery.programs.Program;
import orders.OrdersTest;

class OutboxTest {
    @SimulationTest(seeds = 20)
    void everyOrderIsPaidOnce(Trial trial) {
        OrdersTest.run(trial, Program.server((self, all) -> Outbox.main(new String[] {OrdersTest.DATABASE})));
    }
}

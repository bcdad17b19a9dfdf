package dev.orrery.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.example.KvClient;
import com.example.KvServer;
import dev.orrery.sim.system.Options;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The classes that a scenario names are checked before a run. */
final class ProgramSystemTest {

    private static @Nullable String objection(String client) {
        ProgramSystem system = new ProgramSystem();
        return system.validate(
                1, Options.of(system.options(), Map.of("main", KvServer.class.getName(), "client", client)));
    }

    @Test
    void clientWithItsConstructorIsAccepted() {
        assertEquals(null, objection(KvClient.class.getName()));
    }

    @Test
    void classThatIsNoClientIsRefused() {
        assertEquals(
                "the class com.example.KvServer must implement dev.orrery.programs.ProgramClients.Calls,"
                        + " and have a constructor that takes a java.util.List of the servers' host names",
                objection(KvServer.class.getName()));
    }
}

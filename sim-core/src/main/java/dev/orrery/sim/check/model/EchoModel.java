package dev.orrery.sim.check.model;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.history.Keyword;
import dev.orrery.sim.history.Operation;
import java.util.Map;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A model of a stateless echo server. An {@code echo} operation returns its message unchanged or, as in Maelstrom, in a map under the key
 * {@code echo}.
 */
@API(status = STABLE, since = "0.2.0")
public final class EchoModel implements BundledModel<String> {
    private static final String ECHO = "echo";

    @Override
    public String initial() {
        return "a stateless server";
    }

    @Override
    public @Nullable String step(String state, Operation operation) {
        if (!operation.f().equals(ECHO)) {
            throw OperationReader.unsupported(operation, "echo server");
        }
        return OperationReader.allowsAnswer(operation, operation.input())
                        || OperationReader.requireInput(operation).equals(message(operation.output()))
                ? state
                : null;
    }

    private static @Nullable Object message(@Nullable Object answer) {
        return answer instanceof Map<?, ?> map
                ? map.containsKey(ECHO) ? map.get(ECHO) : map.get(new Keyword(ECHO))
                : answer;
    }

    @Override
    public boolean isReadOnly(Operation operation) {
        return true;
    }

    @Override
    public String expectedAnswer(String state, Operation operation) {
        return String.valueOf(operation.input());
    }
}

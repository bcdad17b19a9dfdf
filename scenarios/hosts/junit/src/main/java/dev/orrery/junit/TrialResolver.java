package dev.orrery.junit;

import dev.orrery.sim.random.Seed;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Gives a test method the trial or driver of the current thread, and a placeholder for the call by JUnit, which is skipped. */
class TrialResolver implements ParameterResolver {
    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return type == Trial.class || TestMethod.driver(type).isPresent();
    }

    @Override
    public @Nullable Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        Object argument = TestMethod.currentArgument().orElse(null);
        if (argument == null) {
            return type == Trial.class ? Trial.of("unused", new Seed(0)) : null;
        }
        if (!type.isInstance(argument)) {
            throw new ParameterResolutionException(
                    "this test runs with a " + argument.getClass().getSimpleName() + ", so "
                            + parameter.getDeclaringExecutable().getName() + " cannot take a " + type.getSimpleName());
        }
        return argument;
    }
}

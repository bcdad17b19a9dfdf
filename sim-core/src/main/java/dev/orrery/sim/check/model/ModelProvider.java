package dev.orrery.sim.check.model;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/** A service provider for a named custom model, loaded by {@link java.util.ServiceLoader}. */
@API(status = STABLE, since = "0.1.0")
public interface ModelProvider {

    /** Returns the model's name, in lower case with hyphens, such as {@code cas-register}. */
    String name();

    /** Describes the object and its operations in a sentence or two. */
    String description();

    /** Returns the model. It must be stateless, because several histories may be checked concurrently. */
    Model<?> model();
}

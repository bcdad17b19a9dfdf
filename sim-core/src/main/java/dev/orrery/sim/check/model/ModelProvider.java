package dev.orrery.sim.check.model;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/** A named model of a user, found by {@link java.util.ServiceLoader}. */
@API(status = STABLE, since = "0.1.0")
public interface ModelProvider {

    /** The name, in lower case with hyphens, such as {@code cas-register}. */
    String name();

    /** The object and its operations, in a sentence or two. */
    String description();

    /** The model. It must not keep state of its own, since several histories may be checked at the same time. */
    Model<?> model();
}

/** The description of a user's services, which the scenario language reads and a host for native programs runs. */
@NullMarked
package dev.orrery.sim.service;

import org.jspecify.annotations.NullMarked;

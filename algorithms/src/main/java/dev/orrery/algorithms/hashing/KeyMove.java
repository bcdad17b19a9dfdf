package dev.orrery.algorithms.hashing;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/**
 * A key that moves when the membership changes.
 *
 * @param key the zero-based index of the key among the given keys
 * @param from its previous owner
 * @param to its new owner
 */
@API(status = STABLE, since = "0.1.0")
public record KeyMove(int key, Member from, Member to) {}

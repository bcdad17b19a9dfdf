package dev.orrery.algorithms.hashing;

/**
 * A key that moves when the membership changes.
 *
 * @param key the zero-based index of the key among the given keys
 * @param from its previous owner
 * @param to its new owner
 */
public record KeyMove(int key, Member from, Member to) {}

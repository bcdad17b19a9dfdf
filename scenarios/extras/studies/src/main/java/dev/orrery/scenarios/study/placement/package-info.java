/**
 * Studies of consistent hashing: the load balance and the movement of keys of each algorithm, compared with theory.
 * They need no simulation; keys are random hashes.
 */
@NullMarked
package dev.orrery.scenarios.study.placement;

import org.jspecify.annotations.NullMarked;

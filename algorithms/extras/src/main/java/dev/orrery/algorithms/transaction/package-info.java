/**
 * Transactional databases. This package has the types that their servers, commit protocols and checks share.
 */
@NullMarked
package dev.orrery.algorithms.transaction;

import org.jspecify.annotations.NullMarked;

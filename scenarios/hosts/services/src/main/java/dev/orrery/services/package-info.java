/**
 * Runs of a user's own programs, which the user's own test judges. {@link dev.orrery.services.ServiceCluster} supplies the kind of the run,
 * and {@link dev.orrery.services.ServiceCourse} its judge and its warnings.
 */
@NullMarked
package dev.orrery.services;

import org.jspecify.annotations.NullMarked;

/**
 * Tests of the compatibility policy: the files that each release stored still open, and the reference has every name that scripts can use.
 * The releases wrote the resources in the directories {@code v1*}, which never change.
 */
@NullMarked
package dev.orrery.scenarios.compatibility;

import org.jspecify.annotations.NullMarked;

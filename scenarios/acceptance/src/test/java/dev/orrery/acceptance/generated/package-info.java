/** Properties of the commands, which are checked with generated scenarios. */
package dev.orrery.acceptance.generated;

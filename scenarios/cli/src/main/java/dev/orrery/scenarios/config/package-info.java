/**
 * Reads a product's own configuration files for {@code --config}. The syntax classes parse a file, {@code Deployment} finds its settings, and the rules in
 * {@code configurations.yaml} turn them into scenario options.
 */
@NullMarked
package dev.orrery.scenarios.config;

import org.jspecify.annotations.NullMarked;

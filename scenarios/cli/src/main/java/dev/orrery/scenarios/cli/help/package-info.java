/**
 * The help of the commands in other forms: for narrow terminals, as a man page, and as scripts with which shells complete commands. All come
 * from picocli's model of the commands, so each command describes itself once.
 */
@NullMarked
package dev.orrery.scenarios.cli.help;

import org.jspecify.annotations.NullMarked;

/**
 * Unmodified Linux programs as nodes. A {@link dev.orrery.supervisor.NativeProgram} describes a program, and each boot runs it under the
 * supervisor, whose source is in {@code src/main/c}.
 */
@NullMarked
package dev.orrery.supervisor;

import org.jspecify.annotations.NullMarked;

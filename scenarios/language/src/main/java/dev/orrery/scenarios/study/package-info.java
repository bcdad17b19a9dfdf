/**
 * Studies: measurements that {@code orrery run} executes for a file with a {@code study:} key instead of {@code system:}. The result
 * consists of tables and charts, which may come from many simulations or from none. Each study is a
 * {@link dev.orrery.scenarios.study.StudyProvider}, discovered by {@link java.util.ServiceLoader}.
 */
@NullMarked
package dev.orrery.scenarios.study;

import org.jspecify.annotations.NullMarked;

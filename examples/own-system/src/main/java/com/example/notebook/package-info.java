/**
 * An example of a user's own system, as it would be in a separate jar: {@link java.util.ServiceLoader} finds it through
 * {@code META-INF/services/dev.orrery.sim.system.SystemProvider}, and scenarios name it {@code notebook}.
 *
 * <p>One server keeps a notebook, and clients write and read its pages. With {@code durable: false}, the server answers
 * before a page is on its disk, and loses the page if it is killed.
 */
@NullMarked
package com.example.notebook;

import org.jspecify.annotations.NullMarked;

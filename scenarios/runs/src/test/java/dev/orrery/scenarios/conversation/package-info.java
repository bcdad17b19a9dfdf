/** Short conversations of servers, compared with recorded text. */
@NullMarked
package dev.orrery.scenarios.conversation;

import org.jspecify.annotations.NullMarked;

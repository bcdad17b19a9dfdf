/** A membership protocol with custom checks. */
@NullMarked
package com.example.gossip;

import org.jspecify.annotations.NullMarked;

/**
 * A replicated key-value store that uses only Orrery's public API, as a user's system would. The debugging benchmark plants bugs in it.
 *
 * <p>Each key is a multi-writer quorum register. A client first queries a majority of the replicas, and then stores a version on a
 * majority. A write stores a new version, and a read writes back the latest version that it found.
 */
@NullMarked
package com.example.replicated;

import org.jspecify.annotations.NullMarked;

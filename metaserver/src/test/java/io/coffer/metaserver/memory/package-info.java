/** The metadata groups in memory, with their real rules and queries, for the tests of every module that calls them. */
@NullMarked
package io.coffer.metaserver.memory;

import org.jspecify.annotations.NullMarked;

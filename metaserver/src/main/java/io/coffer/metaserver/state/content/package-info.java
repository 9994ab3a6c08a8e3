/** The rows that say where the bytes of versions and parts are, and the queue through which they are given back. */
@NullMarked
package io.coffer.metaserver.state.content;

import org.jspecify.annotations.NullMarked;

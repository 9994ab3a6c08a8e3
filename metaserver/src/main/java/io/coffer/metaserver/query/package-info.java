/** Passes each query to its subject with one snapshot of the rows, and remembers frequent replies. */
@NullMarked
package io.coffer.metaserver.query;

import org.jspecify.annotations.NullMarked;

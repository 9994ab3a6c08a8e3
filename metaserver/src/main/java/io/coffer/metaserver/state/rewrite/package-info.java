/** The rules and queries that walk the runs of a bucket and move them into new extents, for conversions, packing and the encryption of old objects. */
@NullMarked
package io.coffer.metaserver.state.rewrite;

import org.jspecify.annotations.NullMarked;

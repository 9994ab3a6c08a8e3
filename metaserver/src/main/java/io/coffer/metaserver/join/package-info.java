/** Admits nodes to the cluster: its certificate authority, its join tokens and the first node. */
@NullMarked
package io.coffer.metaserver.join;

import org.jspecify.annotations.NullMarked;

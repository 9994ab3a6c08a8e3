/**
 * Leads the nodes of a cluster through a renewal of its secrets.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.metaserver.renewal;

import org.jspecify.annotations.NullMarked;

/** The limits and the command timestamp that the deterministic rules of all subjects share. Each subject has a package below. */
@NullMarked
package io.coffer.metaserver.state;

import org.jspecify.annotations.NullMarked;

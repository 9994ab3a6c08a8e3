/** What the deterministic rules of all subjects share: limits and the time of a command; each subject has a package below. */
@NullMarked
package io.coffer.metaserver.state;

import org.jspecify.annotations.NullMarked;

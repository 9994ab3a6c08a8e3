/** The rules and queries that find and replace outdated wrapped data keys (seals). */
@NullMarked
package io.coffer.metaserver.state.encryption;

import org.jspecify.annotations.NullMarked;

/** The rules and queries that find and replace outdated seals. */
@NullMarked
package io.coffer.metaserver.state.encryption;

import org.jspecify.annotations.NullMarked;

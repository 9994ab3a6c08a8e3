/** The rules and queries of rate limits. */
@NullMarked
package io.coffer.metaserver.state.rate;

import org.jspecify.annotations.NullMarked;

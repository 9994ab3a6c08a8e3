/** Answers preflight requests and adds the CORS headers of a bucket. */
@NullMarked
package io.coffer.gateway.feature.cors;

import org.jspecify.annotations.NullMarked;

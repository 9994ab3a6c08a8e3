/** Serves buckets as websites: start and error pages, redirects, folder listings, and the check of why a site is not seen. */
@NullMarked
package io.coffer.gateway.feature.website;

import org.jspecify.annotations.NullMarked;

/** Lists objects, versions and uploads in pages, with common prefixes rolled up. */
@NullMarked
package io.coffer.metaserver.state.listing;

import org.jspecify.annotations.NullMarked;

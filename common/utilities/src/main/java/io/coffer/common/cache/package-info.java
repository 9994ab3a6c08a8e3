/** A bounded cache that evicts by use, in which no owner can displace the entries of others. */
@NullMarked
package io.coffer.common.cache;

import org.jspecify.annotations.NullMarked;

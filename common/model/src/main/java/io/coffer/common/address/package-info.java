/** The addresses and the name that the gateways of a cluster share, as the system group stores them. */
@NullMarked
package io.coffer.common.address;

import org.jspecify.annotations.NullMarked;

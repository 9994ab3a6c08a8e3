/** The roots and keys by which clients recognise a store, and their change after a renewal. */
@NullMarked
package io.coffer.common.trust;

import org.jspecify.annotations.NullMarked;

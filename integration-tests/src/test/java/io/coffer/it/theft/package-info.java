/** A hardened pair of sites against stolen credentials. See docs/internals/testing.md. */
@NullMarked
package io.coffer.it.theft;

import org.jspecify.annotations.NullMarked;

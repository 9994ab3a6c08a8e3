/** The entry point of the {@code coffer} command. */
@NullMarked
package io.coffer.deploy;

import org.jspecify.annotations.NullMarked;

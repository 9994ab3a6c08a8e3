/** The tests and the client scripts of earlier releases, taken from their commits and run against the program of this checkout. */
@NullMarked
package io.coffer.it.compatibility;

import org.jspecify.annotations.NullMarked;

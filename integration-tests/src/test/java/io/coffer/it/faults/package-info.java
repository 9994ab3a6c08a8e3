/** Tests a store in faulty surroundings: directories, ports, configuration and damaged files. */
@NullMarked
package io.coffer.it.faults;

import org.jspecify.annotations.NullMarked;

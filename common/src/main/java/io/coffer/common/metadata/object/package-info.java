/** The values, commands, queries and replies about objects and their versions. */
@NullMarked
package io.coffer.common.metadata.object;

import org.jspecify.annotations.NullMarked;

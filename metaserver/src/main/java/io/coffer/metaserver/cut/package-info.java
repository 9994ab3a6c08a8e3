/** Finds the positions that all groups had at one moment, and reads their logs up to there, without delaying a command. */
@NullMarked
package io.coffer.metaserver.cut;

import org.jspecify.annotations.NullMarked;

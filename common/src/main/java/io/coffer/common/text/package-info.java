/** Decodes text files in the encodings of common editors, and detects lookalike characters. */
@NullMarked
package io.coffer.common.text;

import org.jspecify.annotations.NullMarked;

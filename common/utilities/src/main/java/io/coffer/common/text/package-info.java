/** Decodes the text of files and documents, and removes the white space around secrets. */
@NullMarked
package io.coffer.common.text;

import org.jspecify.annotations.NullMarked;

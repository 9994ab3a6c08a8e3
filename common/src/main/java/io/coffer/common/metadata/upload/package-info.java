/** The values, commands, queries and replies about multipart uploads and their parts. */
@NullMarked
package io.coffer.common.metadata.upload;

import org.jspecify.annotations.NullMarked;

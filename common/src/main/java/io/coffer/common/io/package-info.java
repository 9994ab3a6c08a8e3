/**
 * the file-system seam: real, crashable in memory, fault-injecting
 *
 * <p>May use: java.nio.file.
 */
@NullMarked
package io.coffer.common.io;

import org.jspecify.annotations.NullMarked;

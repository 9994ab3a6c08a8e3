/**
 * The file system interface, which tests replace to inject faults, with its real implementation, the buffer pools and calls of other programs.
 *
 * <p>May use: java.nio.file.
 */
@NullMarked
package io.coffer.common.io;

import org.jspecify.annotations.NullMarked;

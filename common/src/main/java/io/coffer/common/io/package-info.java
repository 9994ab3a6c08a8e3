/**
 * The file system interface, which tests replace to inject faults, with its real implementation and the buffer pools.
 *
 * <p>May use: java.nio.file.
 */
@NullMarked
package io.coffer.common.io;

import org.jspecify.annotations.NullMarked;

/**
 * Reads the drives and sensors of a host: in the hardware agent, which runs tools as root, and in the dataserver, which has no such rights.
 *
 * <p>May use: Jackson, java.nio.file.
 */
@NullMarked
package io.coffer.deploy.hardware;

import org.jspecify.annotations.NullMarked;

/**
 * The metrics registry, logs and traces of a process, and its reports to systemd.
 *
 * <p>May use: java.nio.file.
 */
@NullMarked
package io.coffer.deploy.observe;

import org.jspecify.annotations.NullMarked;

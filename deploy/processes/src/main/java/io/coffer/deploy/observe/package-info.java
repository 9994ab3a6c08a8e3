/**
 * The metrics registry, logs, traces and standard streams of a process, and its reports to systemd.
 *
 * <p>May use: java.nio.file.
 */
@NullMarked
package io.coffer.deploy.observe;

import org.jspecify.annotations.NullMarked;

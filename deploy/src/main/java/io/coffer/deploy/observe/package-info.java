/**
 * The metrics registry, logs and traces of a process, and its reports to systemd.
 */
@NullMarked
package io.coffer.deploy.observe;

import org.jspecify.annotations.NullMarked;

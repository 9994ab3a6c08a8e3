/**
 * The metrics registry, logs and traces of a process.
 */
@NullMarked
package io.coffer.deploy.observe;

import org.jspecify.annotations.NullMarked;

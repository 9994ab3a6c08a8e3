/**
 * Searches the audit logs and the recent requests of all nodes, each of which keeps only its own.
 *
 * <p>May use: Jackson.
 */
@NullMarked
package io.coffer.gateway.feature.inspect;

import org.jspecify.annotations.NullMarked;

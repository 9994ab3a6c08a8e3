/**
 * The audit log of changes and refusals, which is written to files, syslog or a webhook.
 *
 * <p>May use: Jackson.
 */
@NullMarked
package io.coffer.gateway.core.audit;

import org.jspecify.annotations.NullMarked;

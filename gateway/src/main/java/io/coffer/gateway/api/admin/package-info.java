/**
 * The admin interface: the way of a request from its signature to its answer and audit event; metrics and health.
 *
 * <p>May use: Jackson.
 */
@NullMarked
package io.coffer.gateway.api.admin;

import org.jspecify.annotations.NullMarked;

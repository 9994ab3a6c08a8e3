/**
 * Uploads by HTML forms: their parts, their fields and their signed policy.
 *
 * <p>May use: Jackson.
 */
@NullMarked
package io.coffer.gateway.access.form;

import org.jspecify.annotations.NullMarked;

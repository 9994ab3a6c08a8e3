/** The admin routes for the audit log and for recent requests. */
@NullMarked
package io.coffer.gateway.api.admin.inspect;

import org.jspecify.annotations.NullMarked;

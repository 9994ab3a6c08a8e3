/** The admin routes for regions and custom domains. */
@NullMarked
package io.coffer.gateway.api.admin.host;

import org.jspecify.annotations.NullMarked;

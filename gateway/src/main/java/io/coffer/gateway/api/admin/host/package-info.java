/** The admin routes for regions and for the own domains of sites. */
@NullMarked
package io.coffer.gateway.api.admin.host;

import org.jspecify.annotations.NullMarked;

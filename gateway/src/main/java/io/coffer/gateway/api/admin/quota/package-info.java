/** The admin routes for the quotas of tenants, accounts and buckets. */
@NullMarked
package io.coffer.gateway.api.admin.quota;

import org.jspecify.annotations.NullMarked;

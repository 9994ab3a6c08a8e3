/** Keeps the operator's profiles and the switches of the cluster, tenants, accounts and buckets, and remembers what they resolve to. */
@NullMarked
package io.coffer.gateway.access.settings;

import org.jspecify.annotations.NullMarked;

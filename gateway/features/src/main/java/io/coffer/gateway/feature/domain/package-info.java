/** Stores the custom domains of buckets with their certificates, and the store's installed certificates, and keeps each gateway's view of them current. */
@NullMarked
package io.coffer.gateway.feature.domain;

import org.jspecify.annotations.NullMarked;

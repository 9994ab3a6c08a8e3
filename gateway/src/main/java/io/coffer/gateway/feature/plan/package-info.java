/** Computes the capacity, fault tolerance and durability of a protection policy from the cluster map. */
@NullMarked
package io.coffer.gateway.feature.plan;

import org.jspecify.annotations.NullMarked;

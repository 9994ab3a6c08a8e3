/** What a protection policy would give in a cluster: a pure function of the cluster map. */
@NullMarked
package io.coffer.gateway.feature.plan;

import org.jspecify.annotations.NullMarked;

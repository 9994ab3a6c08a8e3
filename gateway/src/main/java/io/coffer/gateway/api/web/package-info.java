/** The front ends for visitors, which can only read: delivery hosts and websites. */
@NullMarked
package io.coffer.gateway.api.web;

import org.jspecify.annotations.NullMarked;

/** Decides who sends a request and what that sender may do. */
@NullMarked
package io.coffer.gateway.access;

import org.jspecify.annotations.NullMarked;

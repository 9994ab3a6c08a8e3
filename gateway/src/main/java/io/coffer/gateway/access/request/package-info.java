/** What authentication, authorisation and the operations know of a request: who sent it, what it is about, and its parameters. */
@NullMarked
package io.coffer.gateway.access.request;

import org.jspecify.annotations.NullMarked;

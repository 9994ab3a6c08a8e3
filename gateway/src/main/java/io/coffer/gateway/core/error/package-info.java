/** What refuses a request, wherever that is found out: the catalogue of S3 errors, and the exception that carries one. */
@NullMarked
package io.coffer.gateway.core.error;

import org.jspecify.annotations.NullMarked;

/** What the headers of S3 requests and answers say, as values. */
@NullMarked
package io.coffer.gateway.core.header;

import org.jspecify.annotations.NullMarked;

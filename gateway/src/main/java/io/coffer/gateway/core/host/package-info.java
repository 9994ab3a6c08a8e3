/** What a request's host name stands for (S3, a delivery host or a website), and the router that sends it there. */
@NullMarked
package io.coffer.gateway.core.host;

import org.jspecify.annotations.NullMarked;

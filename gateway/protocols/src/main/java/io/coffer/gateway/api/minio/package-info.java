/**
 * The health routes and the admin protocol of MinIO, with which its tools manage users, groups, policies and keys.
 *
 * <p>May use: Jackson.
 */
@NullMarked
package io.coffer.gateway.api.minio;

import org.jspecify.annotations.NullMarked;

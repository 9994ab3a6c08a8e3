/**
 * Imports the users, keys, policies and bucket settings that MinIO exports, as a client of the S3 address.
 *
 * <p>May use: Jackson.
 */
@NullMarked
package io.coffer.deploy.minio;

import org.jspecify.annotations.NullMarked;

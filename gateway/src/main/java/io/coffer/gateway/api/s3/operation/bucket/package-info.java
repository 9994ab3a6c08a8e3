/** S3 operations on a bucket: one class per operation, and a table of what can be set of buckets. */
@NullMarked
package io.coffer.gateway.api.s3.operation.bucket;

import org.jspecify.annotations.NullMarked;

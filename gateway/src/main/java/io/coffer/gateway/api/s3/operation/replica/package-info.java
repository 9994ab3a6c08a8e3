/** The requests by which another Coffer or a MinIO replicates into a bucket. */
@NullMarked
package io.coffer.gateway.api.s3.operation.replica;

import org.jspecify.annotations.NullMarked;

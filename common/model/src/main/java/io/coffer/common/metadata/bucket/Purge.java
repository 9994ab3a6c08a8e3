package io.coffer.common.metadata.bucket;

/**
 * The progress of deleting a bucket together with all its content.
 *
 * @param begunMillis since 1970
 * @param versions the number of deleted versions, including delete markers
 * @param bytes the size of those versions
 * @param kept the number of locked versions that were found
 * @param ended whether the purge has stopped because only locked versions are left, so that the bucket remains
 */
public record Purge(Bucket bucket, long begunMillis, long versions, long bytes, long kept, boolean ended) {}

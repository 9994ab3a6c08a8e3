package io.coffer.gateway.feature.verify;

/**
 * What is verified, and how thoroughly.
 *
 * @param bucket empty for all buckets and all disks
 * @param prefix of the keys; empty for all
 * @param quick whether disks are only asked if they have a chunk, without reading it
 */
public record VerifyScope(String bucket, String prefix, boolean quick) {
    boolean everything() {
        return bucket.isEmpty();
    }
}

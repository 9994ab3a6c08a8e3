package io.coffer.common.metadata.rewrite;

import io.coffer.common.id.BucketId;

/**
 * A key whose content may not have the layout of its bucket's policy, although a walk has passed it.
 *
 * @param sequence changes each time the key is queued
 */
public record Revisit(BucketId bucket, String key, long sequence) {}

package io.coffer.common.metadata.object;

import io.coffer.proto.metadata.ProvenanceMessages;

/**
 * The record that a rollback has restored a version with its earlier date. It needs version 8 of the cluster.
 *
 * @param micros the time of the rollback, which is a sequence that no other version of the key has
 * @param dateMillis the date that clients see
 * @param sharesSecond whether content that the rollback has replaced may have had a date in the same second
 * @param wasHidden whether a rollback of this bucket has removed delete markers above it
 */
public record Restoration(long micros, long dateMillis, boolean sharesSecond, boolean wasHidden) {
    ProvenanceMessages.Restoration toMessage() {
        return ProvenanceMessages.Restoration.newBuilder()
                .setMicros(micros)
                .setDateMillis(dateMillis)
                .setSharesSecond(sharesSecond)
                .setWasHidden(wasHidden)
                .build();
    }

    static Restoration fromMessage(ProvenanceMessages.Restoration m) {
        return new Restoration(m.getMicros(), m.getDateMillis(), m.getSharesSecond(), m.getWasHidden());
    }
}

package io.coffer.common.metadata.replica;

import io.coffer.proto.metadata.ReplicaMessages;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The shortcomings that a trial has found at the bucket of a remote. It is stored from cluster version 7 on.
 *
 * @param missing one sentence for the permissions that the key lacks, and one for each feature that the store lacks
 * @param unchecked the calls that it could not try, with the reasons
 * @param tagless whether the store has no tags, so that copies are sent without them
 */
public record TrialReport(List<String> missing, List<String> unchecked, boolean tagless) {
    public static final TrialReport NONE = new TrialReport(List.of(), List.of(), false);

    /** The finding for a destination that gets encrypted versions unencrypted. Its text is stored and compared. */
    public static final String UNENCRYPTED = "The store does not encrypt, so its copies are unencrypted.";

    public TrialReport {
        missing = List.copyOf(missing);
        unchecked = List.copyOf(unchecked);
    }

    public TrialReport withoutTags() {
        return new TrialReport(missing, unchecked, true);
    }

    public boolean hasUnencryptedCopies() {
        return missing.contains(UNENCRYPTED);
    }

    public TrialReport withUnencryptedCopies(boolean unencrypted) {
        List<String> findings = new ArrayList<>(missing);
        findings.remove(UNENCRYPTED);
        if (unencrypted) {
            findings.add(UNENCRYPTED);
        }
        return new TrialReport(findings, unchecked, tagless);
    }

    public List<String> warnings() {
        return tagless
                ? Stream.concat(missing.stream(), Stream.of("The store has no tags, so objects arrive without them."))
                        .toList()
                : missing;
    }

    ReplicaMessages.TrialReport toMessage() {
        return ReplicaMessages.TrialReport.newBuilder()
                .addAllMissing(missing)
                .addAllUnchecked(unchecked)
                .setTagless(tagless)
                .build();
    }

    static TrialReport fromMessage(ReplicaMessages.TrialReport m) {
        return new TrialReport(m.getMissingList(), m.getUncheckedList(), m.getTagless());
    }
}

package io.coffer.gateway.feature.verify;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The counts and findings of one page of a verification. Filled by one thread. */
public final class Report {
    /** The counters. The pages' counts add up to those of the whole verification. */
    public enum Count {
        /** Versions that have a verdict. Delete markers have no bytes and are not counted. */
        VERSIONS,
        /** Parts of uploads in progress that have a verdict. */
        PARTS,
        WHOLE,
        DEGRADED,
        INCONSISTENT,
        LOST,
        /** Versions and parts without damage that have unchecked bytes in another store: a remote tier, or one that their bucket adopts. */
        TIERED,
        /** Versions and parts that were deleted before they had a verdict. */
        VANISHED,
        /** Always zero. The stored states of verifications name it. */
        SKIPPED_UPLOADS,
        /** Bytes of versions and parts that were checked. */
        OBJECT_BYTES,
        /** Bytes that were read from disks. */
        READ_BYTES,
        /** Chunks on disks that were compared with the metadata. */
        LISTED_CHUNKS,
        /** Objects in remote tiers that were checked. */
        REMOTE_OBJECTS
    }

    /** A version or part that is not whole. */
    public record Affected(String bucket, Subject subject, Damage damage) {}

    /**
     * Chunks of one disk that no object needs there, or a disk that could not be listed.
     *
     * @param extentIds some of the chunks' extents, as examples
     */
    public record DiskFinding(
            Kind kind, String node, String diskId, String path, long chunks, long bytes, List<String> extentIds) {
        /** The kind of finding. */
        public enum Kind {
            /** No metadata name the chunks, and they are too old to be committed. */
            UNNAMED,
            /** No metadata name the chunks yet. They may belong to uploads under way. */
            YOUNG,
            /** The metadata name the chunks, but the disk is not their volume's member at their index. */
            MISPLACED,
            /** The disk did not answer, so nothing is known about its chunks. */
            UNLISTED
        }
    }

    private final Map<Count, Long> counts = new EnumMap<>(Count.class);
    private final List<Affected> affected = new ArrayList<>();
    private final List<DiskFinding> disks = new ArrayList<>();

    Report() {}

    void add(Count count, long more) {
        counts.merge(count, more, Long::sum);
    }

    void add(DiskFinding finding) {
        disks.add(finding);
    }

    /** Records a verdict. A subject without damage is whole, unless some of its bytes lie unchecked in another store. */
    void judge(String bucket, Subject subject, @Nullable Damage damage, boolean isTiered) {
        add(subject.upload() == null ? Count.VERSIONS : Count.PARTS, 1);
        add(
                switch (damage == null ? Verdict.WHOLE : damage.worst().verdict()) {
                    case WHOLE -> isTiered ? Count.TIERED : Count.WHOLE;
                    case DEGRADED -> Count.DEGRADED;
                    case INCONSISTENT -> Count.INCONSISTENT;
                    case LOST -> Count.LOST;
                },
                1);
        if (damage != null) {
            affected.add(new Affected(bucket, subject, damage));
        }
    }

    public long count(Count count) {
        return counts.getOrDefault(count, 0L);
    }

    public List<Affected> affected() {
        return List.copyOf(affected);
    }

    @Nullable
    Affected lastAffected() {
        return affected.isEmpty() ? null : affected.getLast();
    }

    public List<DiskFinding> disks() {
        return List.copyOf(disks);
    }
}

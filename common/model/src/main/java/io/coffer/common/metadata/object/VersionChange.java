package io.coffer.common.metadata.object;

import io.coffer.common.metadata.bucket.AccessControlList;
import io.coffer.common.metadata.bucket.RetentionMode;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A change to a version that creates no new version. */
public sealed interface VersionChange {
    /** Whether it sets a retention or a legal hold. */
    default boolean locks() {
        return (this instanceof Retention retention && retention.mode() != null)
                || (this instanceof LegalHold legal && legal.hold());
    }

    /** @param tags the complete new set of tags */
    record Tags(Map<String, String> tags) implements VersionChange {
        public Tags {
            tags = Map.copyOf(tags);
        }
    }

    /**
     * Sets the retention, or removes it with a null mode. An active retention may only be extended, except that governance mode can
     * be bypassed; compliance mode cannot.
     *
     * @param untilMillis since 1970; 0 with a null mode. With an event hold, it is a minimum, and may be 0
     * @param eventHold null leaves the hold as it is
     */
    record Retention(
            @Nullable RetentionMode mode,
            long untilMillis,
            @Nullable EventHold eventHold,
            boolean bypassing) implements VersionChange {
        public Retention {
            if ((mode == null) != (untilMillis == 0 && eventHold == null) || untilMillis < 0) {
                throw new IllegalArgumentException("a retention has a mode, and an end or an event hold");
            }
        }

        public Retention(@Nullable RetentionMode mode, long untilMillis, boolean bypassing) {
            this(mode, untilMillis, null, bypassing);
        }
    }

    record LegalHold(boolean hold) implements VersionChange {}

    /** @param acl the complete new list of grants */
    record Grants(AccessControlList acl) implements VersionChange {}

    /**
     * Sets the {@link ObjectAttributes#FILE_TIME} as the last step of an upload. PRECONDITION_FAILED unless the version is new, has no lock, and
     * is in a bucket that neither replicates nor adopts.
     */
    record FileTime(long seconds) implements VersionChange {}
}

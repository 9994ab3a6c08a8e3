package io.coffer.common.metadata.recovery;

import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.object.ObjectVersion;
import java.util.List;

/** Versions that a recovery window keeps. */
public record KeptPage(List<KeptVersion> versions) implements Reply {
    public KeptPage {
        versions = List.copyOf(versions);
    }

    /** @param removedMicros the time at which it was deleted or overwritten */
    public record KeptVersion(ObjectVersion version, long removedMicros) {}
}

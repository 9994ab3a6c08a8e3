package io.coffer.gateway.feature.verify;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The extent and depth of a verification.
 *
 * @param bucket empty for all buckets and all disks
 * @param prefix the key prefix; empty for all keys
 * @param quick whether disks are only asked if they have a chunk, without reading it
 * @param readTiers true if remote objects are read in full, and otherwise null
 */
public record VerifyScope(
        String bucket,
        String prefix,
        boolean quick,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean readTiers) {
    public boolean readsTiers() {
        return Objects.requireNonNullElse(readTiers, false);
    }

    boolean everything() {
        return bucket.isEmpty();
    }
}

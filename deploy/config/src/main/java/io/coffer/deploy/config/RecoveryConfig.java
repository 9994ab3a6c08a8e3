package io.coffer.deploy.config;

import io.coffer.metaserver.consensus.RaftSettings;
import io.coffer.metaserver.consensus.SkippedEntry;
import java.util.List;

/**
 * An operator's instructions for getting past a failure.
 *
 * @param skipEntries entries of metadata logs that stop their groups and are to be skipped, as the server's log names them. See
 *     docs/operate/recover-metadata.md#a-metadata-group-stops-at-an-entry
 */
public record RecoveryConfig(List<String> skipEntries) {
    public RecoveryConfig() {
        this(List.of());
    }

    public RecoveryConfig {
        skipEntries = List.copyOf(skipEntries);
        skipEntries.forEach(SkippedEntry::parse);
    }

    /** The metaserver's Raft settings, with the entries to skip. */
    public RaftSettings raft() {
        return RaftSettings.DEFAULTS.skipping(
                skipEntries.stream().map(SkippedEntry::parse).toList());
    }
}

package io.coffer.gateway.api.admin.cluster;

import io.coffer.common.metadata.reclaim.PlaintextTraces;
import io.coffer.common.metadata.rewrite.EncryptionProgress;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.feature.health.secrecy.EncryptionStatus;
import java.util.List;

/** The state of the store's encryption in the admin API. */
public record EncryptionReport(
        @Meaning("The whole state in one line.") String summary,

        @Meaning(
                "Whether the objects on the store's own drives are encrypted; UNKNOWN while a metadata group does not answer.")
        EncryptionStatus.Coverage objects,

        @Meaning("CHANGING until the operator's key has replaced the former one; UNKNOWN at a metaserver.")
        EncryptionStatus.Key key,

        @Meaning("The part of totalBytes that the encryption of old objects has passed.")
        long doneBytes,

        @Meaning("An estimate; 0 in a store that has always encrypted.")
        long totalBytes,

        @Meaning("Whether the encryption of old objects is paused.")
        boolean paused,

        @Meaning("Why some old objects stay unencrypted; empty if none do.")
        String problem,

        @Meaning("The plaintext that was found in remote tiers.")
        long tierPlaintextBytes,

        @Meaning("The place from which plaintext can still reach a new drive; GONE if there is none.")
        PlaintextTraces.Stage plaintextIn,

        @Meaning("Since when that is GONE; empty before, and in a store that has always encrypted.")
        String plaintextGone,

        @Meaning("The drives of the store on which plaintext may lie.")
        List<String> plaintextDrives,

        @Meaning("The data drives that hold the built-in key, or may have traces of it.")
        List<String> keyDrives,

        @Meaning("Why they do, and the remedy.") String keyReason) {
    static EncryptionReport of(EncryptionStatus status) {
        EncryptionProgress figures = status.figures();
        return new EncryptionReport(
                status.summary(),
                status.coverage(),
                status.key(),
                figures.doneBytes(),
                figures.totalBytes(),
                status.paused(),
                figures.problem(),
                figures.tierBytes(),
                status.stage(),
                status.goneMillis() == 0 ? "" : Times.text(status.goneMillis()),
                status.plaintextDrives(),
                status.keyDrives(),
                status.keyReason());
    }
}

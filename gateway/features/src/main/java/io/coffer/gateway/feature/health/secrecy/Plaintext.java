package io.coffer.gateway.feature.health.secrecy;

import io.coffer.common.metadata.reclaim.PlaintextTraces;
import io.coffer.common.metadata.rewrite.EncryptionProgress;

/** The answer to the question which drives the plaintext of earlier releases can reach. */
record Plaintext(EncryptionProgress progress, PlaintextTraces traces) {
    boolean neverExisted() {
        return progress.state() == EncryptionProgress.State.NOT_NEEDED;
    }

    /** The place that it has yet to leave. */
    PlaintextTraces.Stage stage() {
        if (neverExisted()) {
            return PlaintextTraces.Stage.GONE;
        }
        return traces.restsOn(progress) ? traces.stage() : PlaintextTraces.Stage.OBJECTS;
    }

    /** Whether it can reach a drive that is added now. */
    boolean spreads() {
        return stage() != PlaintextTraces.Stage.GONE;
    }

    /** The age of a disk also exposes one that had left before there were records, and has come back. */
    boolean mayBeOn(DriveUse use) {
        return use.plaintext() || (!neverExisted() && (spreads() || use.createdMillis() <= traces.goneMillis()));
    }
}

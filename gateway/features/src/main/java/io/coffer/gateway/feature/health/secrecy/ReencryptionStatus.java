package io.coffer.gateway.feature.health.secrecy;

import io.coffer.common.metadata.rewrite.ReencryptionProgress;
import io.coffer.common.unit.DataSize;

/** The state of encrypting old objects again after the last renewal. */
public record ReencryptionStatus(ReencryptionProgress progress, boolean paused) {
    /** The names appear in the admin API. */
    public enum State {
        NOT_ASKED,
        RUNNING,
        /** The drives are done, but remote tiers have objects with their former data keys. */
        LEFT_IN_TIERS,
        DONE
    }

    public State state() {
        if (progress.renewalMillis() == 0) {
            return State.NOT_ASKED;
        }
        if (progress.finishedMillis() == 0) {
            return State.RUNNING;
        }
        return progress.tierBytes() > 0 ? State.LEFT_IN_TIERS : State.DONE;
    }

    /** Whether requested work waits for an operator. */
    public boolean isStalled() {
        return state() == State.RUNNING && (paused || !progress.problem().isEmpty());
    }

    /** The state as one clause. */
    public String summary() {
        return switch (state()) {
            case NOT_ASKED -> "old objects keep their data keys";
            case RUNNING ->
                "old objects are getting new data keys, %s of %s done%s"
                        .formatted(size(progress.doneBytes()), size(progress.totalBytes()), obstacle());
            case LEFT_IN_TIERS ->
                "old objects have new data keys, except " + size(progress.tierBytes())
                        + " in remote tiers until 'coffer admin tier recall' fetches them";
            case DONE -> "old objects have new data keys";
        };
    }

    private String obstacle() {
        if (paused) {
            return ", but the job is paused";
        }
        return progress.problem().isEmpty()
                ? ""
                : ", but some wait ('coffer admin secrets reencrypt --status' says why)";
    }

    private static String size(long bytes) {
        return DataSize.ofBytes(bytes).rounded();
    }
}

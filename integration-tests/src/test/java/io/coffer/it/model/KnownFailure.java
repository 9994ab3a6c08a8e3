package io.coffer.it.model;

/**
 * The faults of the product that the model test finds and that are not fixed yet. A finding that fits one is printed, and does not fail the run
 * unless {@code -Dcoffer.model.strict=true} is given. Each description is as narrow as the fault. Delete it together with the fault.
 */
enum KnownFailure {
    /** An adoption skips the objects that an earlier adoption of the same bucket has written back. */
    SECOND_ADOPTION_SKIPS_OBJECTS {
        @Override
        boolean explains(Finding finding, Scene scene) {
            Key key = finding.key();
            return finding.promise() == Promise.BYTES
                    && finding.seen() == null
                    && key != null
                    && finding.expected() != null
                    && scene.moves.precedesRepeatedAdoption(finding.expected())
                    && scene.moves.isAdopting(key.bucket)
                    && scene.remote.insist("HEAD", key.path(), "").header("x-amz-meta-coffer-origin") != null;
        }
    },

    /** A change of tags or of a lock sends the whole version to a site at which it was deleted. */
    AMENDMENT_REVIVES_REPLICA {
        @Override
        boolean explains(Finding finding, Scene scene) {
            Seen seen = finding.seen();
            return finding.promise() == Promise.DELETIONS
                    && seen != null
                    && finding.key() != null
                    && finding.key()
                            .twin()
                            .filter(twin ->
                                    twin.amendedAlone.contains(seen.listed().id()))
                            .isPresent();
        }
    };

    abstract boolean explains(Finding finding, Scene scene);
}

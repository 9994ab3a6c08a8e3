package io.coffer.deploy.node;

import io.coffer.common.io.FileSystem;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.seal.LiveClusterKey;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.role.KeyChecks;
import io.coffer.gateway.access.identity.RootPairs;
import io.coffer.gateway.core.error.RequestException;
import java.io.IOException;
import java.util.Optional;

/** Replaces the pair in {@code keys/root}, which the first host has, once a renewal has ended it. Used by one thread at a time. */
record RootKeyFile(FileSystem keys, RootPairs pairs, MetadataClient metadata, LiveClusterKey key) {
    void follow() throws IOException, RequestException {
        pairs.noteOwn();
        Optional<RootCredentials> kept = RootCredentials.keptUnlessDamaged(keys);
        if (kept.isEmpty()) {
            return;
        }
        pairs.note(kept.get().secretKey());
        if (pairs.isEnded(kept.get().secretKey())) {
            Optional<RootCredentials> current = KeyChecks.currentRoot(metadata, key.get());
            if (current.isPresent() && !pairs.isEnded(current.get().secretKey())) {
                current.get().replaceKept(keys);
            }
        }
    }
}

package io.coffer.gateway.store.object;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.rewrite.PlaintextCommand;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.Collections;
import java.util.List;

/** The first step of every write, which matters only to a bucket that adopts another store. Thread-safe. */
record WritePreparation(MetadataService metadata, ObjectLookup lookup, AdoptedVersions adopted) {
    /** A version whose bytes a write takes over. */
    record Source(String key, VersionSelector version) {}

    void beginWrite(Bucket bucket, String key) throws RequestException {
        // Unlike List.of(), this list allocates no iterator.
        beginWrite(bucket, List.of(key), Collections.emptyList());
    }

    /**
     * Prepares a write. A bucket that adopts another store fetches the bytes of the sources from it, and learns its versions of the written
     * keys, so that conditions and locks apply to them. In any other bucket, this only checks the version ids of the sources.
     */
    void beginWrite(Bucket bucket, List<String> keys, List<Source> sources) throws RequestException {
        for (Source source : sources) {
            ObjectLookup.requireKnown(metadata, bucket, source.version());
            lookup.fetch(bucket, source.key(), source.version());
        }
        if (!keys.isEmpty()) {
            adopted.learn(bucket, keys);
        }
    }

    /**
     * Runs a command that joins the bytes of versions, which may be plaintext and encrypted ones. A group accepts that from cluster version 9, of which
     * it learns some seconds after the gateways have begun to encrypt.
     */
    <R> R joining(NewObject object, StoredBody.Commit<R> command) throws RefusedException, RequestException {
        try {
            return command.run();
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.INVALID_APPEND
                    || !Encryption.STORE_KEY.equals(object.attributes().encryption())
                    || !metadata.hasReached(KnownVersions.RELEASE_0_6)) {
                throw e;
            }
        }
        // This changes nothing, but waits until the group has that version.
        metadata.submit(
                object.bucket(),
                object.key(),
                partition -> new PlaintextCommand.ConfirmEncryption(partition, List.of()));
        return command.run();
    }
}

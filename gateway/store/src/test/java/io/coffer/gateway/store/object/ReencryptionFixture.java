package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.renewal.RenewalStep;
import io.coffer.gateway.store.payload.BodySealer;
import io.coffer.gateway.store.payload.DataKey;
import io.coffer.gateway.store.payload.DataKeyProbe;
import io.coffer.gateway.store.payload.DataSeal;
import io.coffer.metaserver.state.content.Content;
import io.coffer.metaserver.state.content.ContentRows;
import io.coffer.metaserver.state.content.StoredRun;
import io.coffer.metaserver.state.object.ObjectRows;
import io.coffer.metaserver.store.Snapshot;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A store that writes under its own key once it is upgraded, and the data keys that an intruder has taken from it. */
abstract class ReencryptionFixture extends PlaintextFixture {
    /** The data keys of all runs at the time of the last renewal. */
    private final List<DataKey> stolen = new ArrayList<>();

    /** The encryption of new objects; null for plaintext. */
    @Nullable
    Encryption encryption;

    private final Set<String> contexts = new HashSet<>(Set.of(""));

    @Override
    ObjectAttributes attributes() {
        return ObjectAttributes.EMPTY.withEncryption(encryption);
    }

    @Override
    Payload stored(Bucket in, byte[] bytes, @Nullable BodySealer given, boolean compress) throws Exception {
        BodySealer sealer = given;
        if (given == null && encryption != null) {
            contexts.add(encryption.context());
            sealer = encryption.key().isEmpty()
                    ? keyStore.storeSealer()
                    : keyStore.sealer(keyStore.kept(encryption.key()).id(), encryption.context());
        }
        return super.stored(in, bytes, sealer, compress);
    }

    @Override
    byte[] read(Bucket from, String key, VersionSelector version) throws Exception {
        ObjectReply found = find(from, key, version);
        return send(found, keyStore.opening(found.version().attributes().encryption()));
    }

    void renew() throws Exception {
        for (Seal seal : seals()) {
            stolen.add(open(seal));
        }
        keyStore.renewal().run();
        noteRenewal(RenewalStep.DONE, 1);
    }

    void noteRenewal(RenewalStep step, long renewedMillis) {
        group.given()
                .document(
                        ValueNames.RENEWAL,
                        new Renewal(
                                        new UUID(1, 1),
                                        Renewal.Scope.CLUSTER,
                                        NODE,
                                        "",
                                        List.of(),
                                        step,
                                        "",
                                        1,
                                        1,
                                        renewedMillis)
                                .encode());
    }

    boolean isDone() throws Exception {
        return rewrites.reencryption().progress().finishedMillis() != 0;
    }

    void reencryptAll() throws Exception {
        assertThat(rewrites.reencryption().request()).isTrue();
        for (int steps = 0; !isDone(); steps++) {
            assertThat(steps)
                    .as("the job ends: %s", rewrites.reencryption().progress())
                    .isLessThan(2000);
            encryptor.run();
        }
    }

    /** The number of runs in any row of the metadata that the intruder could decrypt. The rows of replaced content are released first. */
    long exposedRuns() throws Exception {
        reclaim();
        reclaim();
        long count = 0;
        for (Seal seal : seals()) {
            DataKey key = open(seal);
            count += seal.isDerived() || stolen.stream().anyMatch(known -> DataKeyProbe.isSame(known, key)) ? 1 : 0;
        }
        return count;
    }

    private DataKey open(Seal seal) throws Exception {
        for (String context : contexts) {
            try {
                return keyStore.inContext(context).open(DataSeal.of(seal));
            } catch (GeneralSecurityException _) {
                // It belongs to another context.
            }
        }
        throw new AssertionError("a seal opens in no context");
    }

    /** Reads the tables themselves, so that a row which the walks miss is found. */
    private List<Seal> seals() {
        List<Content> contents = new ArrayList<>();
        for (GroupId id : group.map().bucketGroups()) {
            group.read(id, groupStore -> {
                try (Snapshot rows = groupStore.snapshot()) {
                    byte[] all = new byte[0];
                    rows.all(ObjectRows.OBJECTS, all).forEach(row -> contents.add(row.content()));
                    rows.all(ObjectRows.VERSIONS, all).forEach(row -> contents.add(row.content()));
                    rows.all(ContentRows.PARTS, all).forEach(row -> contents.add(row.content()));
                    rows.all(ContentRows.PIECES, all).forEach(row -> contents.add(row.content()));
                }
                return contents;
            });
        }
        return contents.stream()
                .flatMap(content ->
                        content instanceof Content.Runs(List<StoredRun> runs) ? runs.stream() : Stream.empty())
                .map(StoredRun::seal)
                .filter(seal -> seal.isDerived() || seal.wrapper() != null)
                .toList();
    }
}

package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.rewrite.EncryptionProgress;
import io.coffer.common.metadata.rewrite.FindRuns;
import io.coffer.common.metadata.rewrite.FoundRun;
import io.coffer.common.metadata.rewrite.FoundRuns;
import io.coffer.common.metadata.rewrite.PlaintextQuery;
import io.coffer.gateway.store.metadata.MetadataService;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A store of release 0.5.0, and the job that encrypts its objects once the test has raised its version. */
abstract class PlaintextFixture extends LockFixture {
    static final int INLINE = 500;

    final Step encryptor = rewrites.encryption(() -> _ -> true);

    @Override
    int firstVersion() {
        return KnownVersions.RELEASE_0_5;
    }

    EncryptionProgress.State state() throws Exception {
        return rewrites.encryptionProgress().state();
    }

    /** Also ends the walks that only give versions their encryption. */
    void encryptAll() throws Exception {
        for (int steps = 0; state() != EncryptionProgress.State.DONE || hasWalks(); steps++) {
            assertThat(steps)
                    .as("the job ends: %s", rewrites.encryptionProgress())
                    .isLessThan(2000);
            encryptor.run();
        }
    }

    private boolean hasWalks() {
        return group.map().bucketGroups().stream()
                .anyMatch(id -> !group.ask(id, new PlaintextQuery.ListPlaintextWalks(null, 1))
                        .walks()
                        .isEmpty());
    }

    /** The plaintext runs of a bucket's uploads and of its versions, including the kept ones. */
    List<FoundRun> plaintext(Bucket of) throws Exception {
        Bucket now = buckets.findEvenDeleted(of.id()).orElseThrow();
        List<FoundRun> found = new ArrayList<>();
        for (Partition partition : now.partitions()) {
            ByteBuffer position = ByteBuffer.allocate(0);
            do {
                FoundRuns page = group.ask(
                        partition.group(),
                        new FindRuns(MetadataService.ref(now, partition), "", position, Long.MAX_VALUE, true, 1000));
                page.runs().stream().filter(FoundRun::plaintext).forEach(found::add);
                position = page.next();
            } while (position.hasRemaining());
        }
        return found;
    }

    byte[] read(Bucket from, String key, VersionSelector version) throws Exception {
        return send(find(from, key, version), keyStore.opening(null));
    }

    void assertEncrypted(Bucket in, String key, byte[] bytes) throws Exception {
        ObjectReply found = find(in, key, VersionSelector.LATEST);
        assertThat(found.version().attributes().encryption()).as(key).isEqualTo(Encryption.STORE_KEY);
        assertThat(found.runs()).as(key).noneMatch(PlaintextFixture::isPlaintext);
        assertThat(Arrays.mismatch(read(in, key, VersionSelector.LATEST), bytes))
                .as(key)
                .isEqualTo(-1);
    }

    static boolean isPlaintext(DataRun run) {
        return SealedRun.of(run).seal().isNone();
    }
}

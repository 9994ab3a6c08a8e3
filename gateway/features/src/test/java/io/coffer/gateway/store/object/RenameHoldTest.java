package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.split.RenameHold;
import io.coffer.gateway.core.error.RequestException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Before cluster version 9, renames between partitions wait while a backup takes its images. */
final class RenameHoldTest extends SplitFixture {
    private Bucket bucket;

    @Override
    int firstVersion() {
        return KnownVersions.RELEASE_0_5;
    }

    @BeforeEach
    void cutBucket() {
        bucket = unversioned();
        split(bucket, "m");
    }

    private List<String> listed() throws RequestException {
        return objects.versions().list(bucket, "", "", 0, 9).stream()
                .map(ObjectVersion::key)
                .toList();
    }

    @Test
    void theSourceStaysWhileABackupTakesItsImages() throws Exception {
        write(bucket, "a", 5000, plain);
        RenameHold<RequestException> hold = new RenameHold<>(metadata);
        hold.begin();
        group.forgetCalls();

        try (ExecutorService client = Executors.newSingleThreadExecutor()) {
            Future<?> renamed = client.submit(() -> rename(renaming(bucket, "a", "z")));
            await().until(() -> renamed.isDone()
                    || group.calls(ClusterQuery.GetDocument.class).size() > 2);
            hold.renew();
            List<String> meanwhile = listed();

            assertThat(hold.end()).isTrue();
            renamed.get();
            assertThat(meanwhile).containsExactly("a", "z");
        }
        assertThat(listed()).containsExactly("z");
    }

    @Test
    void theHoldOfASilentBackupIsBrokenAndTheBackupNotices() throws Exception {
        RenameHold<RequestException> hold = new RenameHold<>(metadata);
        hold.begin();

        new RenameHold<>(metadata).awaitEnd(Duration.ofMillis(1));
        hold.renew();

        assertThat(hold.end()).isFalse();
        write(bucket, "a", 1, plain);
        rename(renaming(bucket, "a", "z"));
        assertThat(listed()).containsExactly("z");
    }
}

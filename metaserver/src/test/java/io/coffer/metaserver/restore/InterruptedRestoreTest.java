package io.coffer.metaserver.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class InterruptedRestoreTest extends RestoreFixture {
    private final AtomicInteger listed = new AtomicInteger();
    private boolean onlyFirstPages;

    InterruptedRestoreTest() {
        watch = store -> (ChunkStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ChunkStore.class}, (_, method, arguments) -> {
                    if (!method.getName().equals("list")) {
                        return method.invoke(store, arguments);
                    }
                    if (onlyFirstPages && arguments[1] != null) {
                        throw new ChunkException(ChunkError.UNAVAILABLE, "interrupted");
                    }
                    List<ChunkDescriptor> page =
                            store.list((DiskId) arguments[0], (ExtentId) arguments[1], Long.MAX_VALUE, 2);
                    listed.addAndGet(page.size());
                    return page;
                });
    }

    @Test
    void threeAttemptsListEachChunkOnce() throws Exception {
        for (int i = 0; i < 5; i++) {
            store(COPIES, put("k" + i, extent(COPIES)), 0, 1, 2);
        }
        ExtentId coded = successor(putStandIn("coded"));
        store(CODED, coded, 0, 1, 2, 3, 4);
        store(COPIES, extent(COPIES).extent(), 0, 1, 2);
        // The first opening gives the backup its disks, and with them a second store for the listings.
        survey(0, 1, 2, 3, 4);
        onlyFirstPages = true;
        survey();
        assertThat(listed).hasValue(8);
        onlyFirstPages = false;
        survey();

        assertThat(restore()).isEmpty();
        assertThat(listed).hasValue(23);
        assertThat(sliceOf("coded").extent()).isEqualTo(coded);
        assertThat(restored.survey().unknown().chunks()).isEqualTo(3);
    }

    @Test
    void theEarlierListingOfAChangedOrAbsentDiskDoesNotCount() throws Exception {
        ExtentId deleted = put("deleted", extent(COPIES));
        store(COPIES, deleted, 0);
        store(COPIES, put("absent", extent(COPIES)), GONE, 1);
        store(COPIES, put("kept", extent(COPIES)), 0);
        survey(0, 1);
        survey();
        disks.of(member(0).node())
                .orElseThrow()
                .delete(new ChunkAddress(member(0).disk(), COPIES.id(), 1, deleted, 0));

        assertThat(restore(1)).containsExactly("absent", "deleted");
    }

    @Test
    void theExpectedEndFollowsFromTheWorkOfThisAttempt() {
        List<String> lines = new ArrayList<>();
        AtomicLong now = new AtomicLong();
        RestoreProgress progress = new RestoreProgress(lines::add, now::get);
        progress.expect(RestoreProgress.Stage.DISKS, 100);
        progress.skip(50);
        progress.advance(5);
        now.set(60_000);
        progress.advance(5);
        assertThat(lines)
                .containsExactly("Stage 4 of 7, listing the disks: 60 %, expected to end at 1970-01-01T00:05:00Z.");
    }

    @Test
    void theLossesAreNotCountedBeforeTheRenewal() throws Exception {
        survey();

        assertThatThrownBy(() -> new LostVersions(restored)).hasMessage("the metadata have not been renewed");
    }

    @Test
    void noDiskIsSurveyedAfterTheRenewal() throws Exception {
        restore(0);

        assertThatThrownBy(() -> restored.survey()
                        .add(node(member(0)), disks.of(member(0).node()).orElseThrow(), _ -> {}))
                .hasMessage("the disks must be surveyed before the metadata are renewed");
    }
}

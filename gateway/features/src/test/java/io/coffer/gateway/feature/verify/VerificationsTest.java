package io.coffer.gateway.feature.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.NodeId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.time.Ticker;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.verify.Report.Count;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every step runs on a new gateway, which has only the stored state. */
class VerificationsTest extends ShelvedObjects {
    private int steps = 1;

    @ParameterizedTest
    @ValueSource(ints = {1, 1000})
    void threeGatewaysReadEveryChunkOnceAcrossRestarts(int stepsPerPage) throws Exception {
        steps = stepsPerPage;
        for (int i = 0; i < 3; i++) {
            group.given()
                    .node(new Node(
                            new NodeId(new UUID(7, i)),
                            Node.Role.GATEWAY,
                            "g" + i,
                            "s/r/g" + i,
                            "g:" + i,
                            "",
                            Node.State.UP,
                            false));
        }
        for (int i = 0; i < 230; i++) {
            put("k" + i % 100, extent(copies, 10), extent(coded, 10));
        }
        delete("k1", null);
        upload("open", extent(copies, 100), extent(coded, 10));
        ExtentSlice degraded = extent(copies, 7);
        remove(degraded, 1);
        put(bucket(2, "other", Versioning.UNVERSIONED), "k", 7, new Payload.Extents(List.of(degraded)));
        start(Duration.ofDays(1));

        finish(0);
        assertThat(status().state()).isEqualTo(Verifications.State.RUNNING);
        assertThat(status().counts().get(Count.VERSIONS)).isBetween(40L, 120L);
        finish(1);
        finish(2);

        assertThat(status().state()).isEqualTo(Verifications.State.DONE);
        assertThat(status().counts())
                .containsEntry(Count.VERSIONS, 231L)
                .containsEntry(Count.PARTS, 2L)
                .containsEntry(Count.LISTED_CHUNKS, (long) store.bytes.size());
        assertThat(status().objects()).extracting(Report.Affected::bucket).containsExactly("other");
        assertThat(store.bytesRead.sum())
                .isEqualTo(store.bytes.values().stream()
                        .mapToLong(chunk -> chunk.length)
                        .sum());
    }

    @Test
    void manyFindingsAreCountedAndTheWorstAreKept() throws Exception {
        steps = 50;
        for (int i = 0; i < 200; i++) {
            ExtentSlice slice = extent(copies, 1);
            put("k" + (1000 + i), slice);
            IntStream.range(0, i == 199 ? 3 : 1).forEach(index -> remove(slice, index));
        }
        start(Duration.ofHours(-2));
        assertThat(status().late()).isGreaterThanOrEqualTo(Duration.ofHours(2));
        finish(0);

        assertThat(status().late()).isZero();
        assertThat(status().truncated()).isTrue();
        assertThat(status().counts()).containsEntry(Count.DEGRADED, 199L).containsEntry(Count.LOST, 1L);
        assertThat(status().objects().getFirst().subject().key()).isEqualTo("k1199");
        start(Duration.ofDays(1));
        assertThat(status().objects()).isEmpty();
    }

    @Test
    void theStoredFormIsStable() throws Exception {
        Map.of(ValueNames.VERIFICATION, """
                {"start":{"run":5,"scope":{"bucket":"bucket","prefix":"","quick":false},"inBucket":{"name":"bucket","uploads":false}},
                 "shares":1,"parallel":2,"startedMillis":1,"dueMillis":2,"cancelled":false}""", ValueNames.VERIFICATION_SHARE + 0, """
                {"run":5,"next":null,"counts":{"WHOLE":7},"objects":[],"disks":[],"truncated":false,
                 "begun":[{"run":5,"scope":{"bucket":"bucket","prefix":"","quick":false},"inBucket":{"name":"bucket","uploads":false,
                  "last":{"key":"k","version":%s,"nullVersion":false,"part":0,"size":30},"unfinished":{"offset":10}}}]}""".formatted(
                                tools.jackson.databind.json.JsonMapper.shared()
                                        .writeValueAsString(put("k", extent(copies, 10), extent(copies, 20)))))
                .forEach((name, json) -> group.given().document(name, StandardCharsets.UTF_8.encode(json)));
        finish(0);
        assertThat(status().counts()).containsEntry(Count.WHOLE, 8L).containsEntry(Count.OBJECT_BYTES, 20L);
    }

    private Verifier gateway() {
        return new Verifier(
                metadata,
                new ClusterMapCache(metadata, InstantSource.system(), () -> ClusterMap.EMPTY),
                _ -> Optional.of(store),
                tiers.probe(),
                Ticker.SYSTEM,
                random,
                new Verifier.Budget(Duration.ofHours(1), steps));
    }

    private void start(Duration within) throws Exception {
        assertThat(gateway().background().start(gateway().begin(new VerifyScope("", "", false, null)), 4, within))
                .isTrue();
    }

    private void finish(int share) throws Exception {
        for (int pages = 0; gateway().background().step(one -> one == share) == Step.Progress.MORE; pages++) {
            assertThat(pages).isLessThan(1000);
        }
    }

    private Verifications.Status status() throws RequestException {
        return gateway().background().status().orElseThrow();
    }
}

package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Sites;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.UploadId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.ProtectionCommand;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.rewrite.ConversionProgress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Conversions from three copies to {@code ec-4+2}. */
class ConversionTest extends RewriteFixture {
    private Bucket bucket;

    @BeforeEach
    void create() throws Exception {
        bucket = newBucket("bucket");
    }

    private Bucket convert() throws Exception {
        return buckets.convert(bucket, "ec-4+2");
    }

    private ConversionProgress progress() throws Exception {
        return buckets.conversions(false).getFirst().progress();
    }

    private void assertConverted(String... keys) throws Exception {
        assertThat(progress().stage()).isEqualTo(ConversionProgress.Stage.CONVERTED);
        for (String key : keys) {
            assertThat(slices(bucket, key))
                    .as(key)
                    .extracting(ExtentSlice::volume)
                    .containsOnly(CODED);
        }
    }

    @Test
    void everyKindOfContentMovesAndNothingElseChanges() throws Exception {
        Map<String, byte[]> objects = new TreeMap<>();
        byte[] older = put(bucket, "plain", LARGE);
        ObjectVersion olderVersion =
                find(bucket, "plain", VersionSelector.LATEST).version();
        objects.put("plain", put(bucket, "plain", 3 * LARGE));
        objects.put("appended", joined(append(bucket, "appended", LARGE), append(bucket, "appended", LARGE)));
        objects.put("assembled", bytes(2 * LARGE));
        complete(bucket, "assembled", upload(bucket, "assembled", objects.get("assembled")));
        compose(bucket, "composed", "plain", "assembled", "appended");
        objects.put("composed", joined(objects.get("plain"), objects.get("assembled"), objects.get("appended")));
        objects.put("sealed", bytes(256 << 10));
        put(bucket, "sealed", 256 << 10, stored(bucket, objects.get("sealed"), sealer(), false));
        byte[] part = bytes(LARGE);
        UploadId open = upload(bucket, "open", part);
        List<ObjectVersion> before = objects.keySet().stream()
                .map(key -> find(bucket, key, VersionSelector.LATEST).version())
                .toList();
        int extents = store.chunks() / 3;

        convert();
        finish(converter);
        reclaim();

        assertThat(objects.keySet().stream()
                        .map(key -> find(bucket, key, VersionSelector.LATEST).version()))
                .isEqualTo(before);
        assertThat(store.chunks()).as("each extent once, and only coded").isEqualTo(6 * extents);
        complete(bucket, "open", open);
        objects.put("open", part);
        assertConverted(objects.keySet().toArray(String[]::new));
        for (String key : objects.keySet()) {
            assertHas(bucket, key, objects.get(key));
        }
        assertThat(send(find(bucket, "plain", new VersionSelector.Exact(olderVersion.version())), null))
                .isEqualTo(older);
    }

    @Test
    void copiesInAnotherBucketKeepTheirLayout() throws Exception {
        Bucket other = newBucket("other");
        Map<String, byte[]> objects = Map.of(
                "plain",
                put(bucket, "plain", LARGE),
                "assembled",
                bytes(LARGE),
                "appended",
                joined(append(bucket, "appended", LARGE), append(bucket, "appended", LARGE)));
        complete(bucket, "assembled", upload(bucket, "assembled", objects.get("assembled")));
        objects.keySet().forEach(key -> share(bucket, key, other, key));

        convert();
        finish(converter);
        reclaim();

        assertConverted("plain", "assembled", "appended");
        for (String key : objects.keySet()) {
            assertThat(slices(other, key))
                    .as(key)
                    .extracting(ExtentSlice::volume)
                    .containsOnly(COPIES);
            assertHas(other, key, objects.get(key));
            assertHas(bucket, key, objects.get(key));
        }
    }

    @Test
    void contentThatMovesBehindTheWalkIsConvertedToo() throws Exception {
        put(bucket, "a", LARGE);
        byte[] hidden = put(bucket, "promoted", LARGE);
        put(bucket, "promoted", LARGE);
        Bucket converting = convert();
        converter.run();

        // The walk has passed the current objects, and this makes an older version current.
        delete(converting, "promoted");
        share(converting, "promoted", converting, "copy");
        finish(converter);
        reclaim();

        assertConverted("a", "promoted", "copy");
        assertHas(bucket, "copy", hidden);
    }

    @Test
    void writesAndCopiesOfAGatewayThatKnowsOnlyTheFormerPolicyAreConverted() throws Exception {
        Bucket other = newBucket("other");
        put(bucket, "old", LARGE);
        convert();
        finish(converter);

        put(bucket, "late", LARGE);
        share(bucket, "old", other, "copy");
        finish(converter);

        assertConverted("late");
        assertThat(slices(other, "copy")).extracting(ExtentSlice::volume).containsOnly(COPIES);
    }

    @Test
    void anOverwriteDuringTheCopyWinsAndTheCopyIsDeleted() throws Exception {
        put(bucket, "k", LARGE);
        Bucket converting = convert();
        byte[] newer = bytes(LARGE);
        Payload payload = stored(converting, newer, null, false);
        store.beforeRead = () -> {
            store.beforeRead = () -> {};
            delete(converting, "k");
            put(converting, "k", LARGE, payload);
        };

        finish(converter);
        reclaim();

        assertHas(bucket, "k", newer);
        assertThat(store.chunks()).isEqualTo(6);
    }

    @Test
    void nothingMovesWhileAMemberMissesItsChunkAndTheReasonIsShown() throws Exception {
        byte[] bytes = put(bucket, "k", LARGE);
        store.faults.put(members.getFirst().disk(), Set.of(MemoryChunkStore.Fault.COMMIT));
        convert();
        finish(converter);

        assertThat(slices(bucket, "k")).extracting(ExtentSlice::volume).containsOnly(COPIES);
        assertThat(progress().stage()).isNotEqualTo(ConversionProgress.Stage.CONVERTED);
        assertThat(progress().problem()).isNotEmpty();
        assertThat(store.chunks()).isEqualTo(3);

        store.faults.clear();
        time.advance(Duration.ofMinutes(1));
        finish(converter);

        assertConverted("k");
        assertHas(bucket, "k", bytes);
    }

    @Test
    void aDownloadGoesOnAfterItsExtentsWereDeleted() throws Exception {
        byte[] bytes = put(bucket, "k", 2 * LARGE);
        ObjectReply before = find(bucket, "k", VersionSelector.LATEST);
        convert();
        finish(converter);
        reclaim();

        assertThat(send(before, null)).isEqualTo(bytes);
    }

    @Test
    void inlineObjectsLeaveTheMetadataForAPolicyWithSites() throws Exception {
        ProtectionScheme copies = ProtectionScheme.parse("replica-3");
        group.execute(new ProtectionCommand.CreatePolicy(
                new ProtectionPolicy("here", copies, copies, 0, null, Sites.parse("s"))));
        group.given()
                .volume(new Volume(
                        new VolumeId(3), 1, "replica-3@s", copies, Volume.State.OPEN, members.subList(0, 3)));
        byte[] plain = put(bucket, "plain", 500);
        byte[] sealed = bytes(700);
        put(bucket, "sealed", sealed.length, stored(bucket, sealed, sealer(), false));
        assertThat(store.chunks()).isZero();

        buckets.convert(bucket, "here");
        finish(converter);
        reclaim();

        assertThat(store.chunks()).isEqualTo(6);
        assertThat(slices(bucket, "sealed")).extracting(ExtentSlice::volume).containsOnly(new VolumeId(3));
        assertHas(bucket, "plain", plain);
        assertHas(bucket, "sealed", sealed);
    }
}

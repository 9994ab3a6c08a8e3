package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.reclaim.PlaintextTraces;
import io.coffer.common.metadata.rewrite.RewriteCommand;
import io.coffer.common.metadata.tier.ClassChange;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.common.metadata.tier.TierCommand;
import io.coffer.gateway.store.rewrite.Packer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.LongAdder;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The packing of small objects under {@code ec-4+2}. */
class PackingTest extends RewriteFixture {
    private static final Duration PACK_AFTER = Duration.ofHours(1);

    private final Packer packer = rewrites.packing(() -> hash -> true, PACK_AFTER);
    private final Map<String, byte[]> objects = new TreeMap<>();
    private Bucket bucket;

    @BeforeEach
    void create() throws Exception {
        buckets.convert(newBucket("bucket"), "ec-4+2");
        finish(converter);
        bucket = group.bucket("bucket");
    }

    private void putSmall(int count) throws Exception {
        for (int i = 0; i < count; i++) {
            String key = "small-" + objects.size();
            objects.put(key, put(bucket, key, SMALL));
        }
    }

    private void packLater() throws Exception {
        ahead = ahead.plus(PACK_AFTER).plusMinutes(1);
        finish(packer);
        reclaim();
        for (String key : objects.keySet()) {
            assertHas(bucket, key, objects.get(key));
        }
    }

    private List<ExtentSlice> allSlices() {
        return objects.keySet().stream()
                .flatMap(key -> slices(bucket, key).stream())
                .toList();
    }

    private double bytesOnDisksPerByte() {
        Map<ExtentId, Double> extents = new HashMap<>();
        allSlices()
                .forEach(slice -> extents.put(
                        slice.extent(), slice.lengthOnDisks() * (slice.volume().equals(CODED) ? 1.5 : 3)));
        assertThat(store.chunks()).as("no other extent is left").isLessThanOrEqualTo(6 * extents.size());
        return extents.values().stream().mapToDouble(bytes -> bytes).sum() / objects.size() / SMALL;
    }

    @Test
    void coldObjectsCostWhatTheCodeCostsAndAreOneRead() throws Exception {
        putSmall(300);
        finish(packer);
        assertThat(allSlices()).as("they are young").allMatch(slice -> slice.packing() == null);

        packLater();

        assertThat(bytesOnDisksPerByte()).isBetween(1.5, 1.6);
        LongAdder reads = new LongAdder();
        store.beforeRead = reads::increment;
        // After a pause of the machine, a member counts as slow and is read around until the test's time moves.
        Awaitility.await().untilAsserted(() -> {
            time.advance(Duration.ofMinutes(1));
            reads.reset();
            for (String key : objects.keySet()) {
                assertHas(bucket, key, objects.get(key));
            }
            assertThat(reads.sum()).isEqualTo(300);
        });
    }

    @Test
    void sealedAndCompressedObjectsAreReadFromOnePackWithTwoMembersLost() throws Exception {
        for (int i = 0; i < 8; i++) {
            byte[] bytes = text(70_000 + 9000 * i);
            put(bucket, "text-" + i, bytes.length, stored(bucket, bytes, sealer(), i > 1));
            objects.put("text-" + i, bytes);
        }
        compose(bucket, "composed", "text-6", "text-7", "text-0");
        objects.put("composed", joined(objects.get("text-6"), objects.get("text-7"), objects.get("text-0")));
        packLater();

        assertThat(store.chunks()).isEqualTo(6);
        assertThat(slices(bucket, "text-7")).allMatch(ExtentSlice::isCompressed);
        members.subList(0, 2)
                .forEach(member -> store.faults.put(member.disk(), Set.of(MemoryChunkStore.Fault.READ_CORRUPT)));
        for (String key : objects.keySet()) {
            assertHas(bucket, key, objects.get(key));
        }
    }

    @Test
    void aPackThatMayHaveDeletedPlaintextIsWrittenAgainOnce() throws Exception {
        putSmall(20);
        packLater();
        ExtentId old = allSlices().getFirst().extent();
        long end = old.birthMillis() + 1;
        group.given()
                .document(
                        ValueNames.PLAINTEXT_TRACES,
                        new PlaintextTraces(PlaintextTraces.Stage.REFERENCES, end, end, 0, Set.of()).encode());

        time.advance(Duration.ofMinutes(1));
        packLater();
        List<ExtentSlice> moved = allSlices();
        assertThat(moved)
                .allMatch(slice -> slice.packing() != null && !slice.extent().equals(old));

        packLater();
        assertThat(allSlices()).isEqualTo(moved);
    }

    @Test
    void moreRunsThanOneCommandMovesEndInOnePack() throws Exception {
        putSmall(3);
        for (int i = 0; i < RewriteCommand.ReplaceRuns.MAX_REPLACEMENTS; i++) {
            share(bucket, "small-0", bucket, "copy-" + i);
            objects.put("copy-" + i, objects.get("small-0"));
        }

        packLater();

        assertThat(allSlices()).allMatch(slice -> slice.packing() != null);
        assertThat(store.chunks()).isEqualTo(6);
    }

    @Test
    void mostlyDeletedPacksAreRepacked() throws Exception {
        putSmall(192);
        packLater();
        List<String> keys = List.copyOf(objects.keySet());
        for (int i = 0; i < keys.size(); i++) {
            if (i % 4 != 0) {
                delete(bucket, keys.get(i));
                objects.remove(keys.get(i));
            }
        }
        reclaim();
        assertThat(bytesOnDisksPerByte()).isGreaterThan(5);

        packLater();

        assertThat(bytesOnDisksPerByte()).isLessThan(1.6);
    }

    @Test
    void thePacksOfAStorageClassAreRepackedUnderItsPolicy() throws Exception {
        bucket = newBucket("copies");
        StorageClass coded = tiers.define("CODED", "ec-4+2", null, false);
        putSmall(96);
        group.execute(
                GROUP,
                new TierCommand.SetClasses(
                        ref(bucket),
                        objects.keySet().stream()
                                .map(key -> ClassChange.of(
                                        find(bucket, key, VersionSelector.LATEST)
                                                .version(),
                                        coded))
                                .toList()));
        finish(rewrites.moves(() -> hash -> true));
        packLater();
        List<String> keys = List.copyOf(objects.keySet());
        for (int i = 0; i < keys.size(); i++) {
            if (i % 4 != 0) {
                delete(bucket, keys.get(i));
                objects.remove(keys.get(i));
            }
        }
        reclaim();
        assertThat(bytesOnDisksPerByte()).isGreaterThan(5);

        packLater();

        assertThat(bytesOnDisksPerByte()).isLessThan(2);
        put(bucket, "standard", SMALL);
        packLater();
        assertThat(slices(bucket, "standard")).extracting(ExtentSlice::volume).containsExactly(COPIES);
    }

    @Test
    void objectsNearTheLimitArePackedAsTheyArrive() throws Exception {
        for (int count : List.of(1, 2, 6, 11)) {
            for (int i = 0; i < count; i++) {
                String key = "larger-" + objects.size();
                objects.put(key, put(bucket, key, 200 << 10));
            }
            packLater();
            assertThat(allSlices()).allMatch(slice -> slice.packing() != null);
        }
    }

    @Test
    void anIdleBucketIsNotWalkedAgain() throws Exception {
        putSmall(50);
        packLater();
        packLater();
        long walks = rewrites.metrics().value("coffer.packing.walks");

        packLater();
        assertThat(rewrites.metrics().value("coffer.packing.walks")).isEqualTo(walks);

        putSmall(1);
        packLater();
        assertThat(rewrites.metrics().value("coffer.packing.walks")).isEqualTo(walks + 1);
    }

    /** Both schemes tolerate the loss of two disks, but the copies that of two racks, and the code only that of one. */
    @Test
    void nothingIsPackedWhereCopiesTolerateMoreLostRacks() throws Exception {
        for (int i = 0; i < members.size(); i++) {
            group.given().node(new Node(members.get(i).node(), "s/rack" + i % 3 + "/" + i, "host:" + i));
        }
        maps.refresh();
        putSmall(50);

        packLater();

        assertThat(allSlices()).allMatch(slice -> slice.volume().equals(COPIES));
    }

    /** The first volume of the code has three members in one rack, and the second is spread like the copies. */
    @Test
    void aConversionMovesPacksOutOfAVolumeThatToleratesFewerLostRacks() throws Exception {
        putSmall(20);
        packLater();
        for (int i = 0; i < members.size(); i++) {
            group.given().node(new Node(members.get(i).node(), "s/rack" + Math.max(i, 2) + "/" + i, "host:" + i));
        }
        List<Member> spread = new ArrayList<>(members.subList(2, 6));
        for (int i = 6; i < 8; i++) {
            Member added = new Member(new NodeId(new UUID(7, i)), new DiskId(new UUID(8, i)));
            group.given().node(new Node(added.node(), "s/rack" + i + "/new" + i, "new:" + i));
            group.given().disk(new Disk(added.disk(), added.node(), "/d", Disk.State.HEALTHY, 1L << 40, 1L << 40));
            spread.add(added);
        }
        VolumeId better = new VolumeId(3);
        group.given()
                .volume(new Volume(better, 1, "ec-4+2", ProtectionScheme.parse("ec-4+2"), Volume.State.OPEN, spread));
        maps.refresh();

        buckets.convert(bucket, "ec-4+2");
        finish(converter);

        assertThat(allSlices()).extracting(ExtentSlice::volume).containsOnly(better);
    }

    @Test
    void aConversionToCopiesUnpacks() throws Exception {
        putSmall(20);
        packLater();

        buckets.convert(bucket, "replica-3");
        finish(converter);
        packLater();

        assertThat(allSlices()).allMatch(slice -> slice.volume().equals(COPIES) && slice.packing() == null);
        assertThat(store.chunks()).isEqualTo(3 * 20);
    }
}

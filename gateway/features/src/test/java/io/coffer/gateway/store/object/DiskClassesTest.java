package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Sites;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.bucket.ProtectionCommand;
import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.tier.ClassChange;
import io.coffer.common.metadata.tier.ClassMark;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.common.metadata.tier.TierCommand;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.common.unit.MemoryBudget;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.store.extent.ExtentPlacer;
import io.coffer.gateway.store.extent.ExtentReader;
import io.coffer.gateway.store.extent.PlacedExtent;
import io.coffer.gateway.store.metadata.DegradedWrites;
import io.coffer.gateway.store.placement.Overflow;
import io.coffer.gateway.store.rewrite.Packer;
import io.coffer.gateway.store.rewrite.Rewrites;
import io.coffer.gateway.store.tier.LockSettings;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes and rewrites under policies with disk classes. Three of the six hosts also have a disk of the class flash. */
class DiskClassesTest extends SplitFixture {
    private static final DiskClass FLASH = new DiskClass("flash");
    private static final VolumeId ON_FLASH = new VolumeId(3);
    private static final int SIZE = 1 << 30;

    private final List<Disk> flash = new ArrayList<>();

    /** Only the packer's clock moves, because the metadata refuse extents that seem a day old. */
    private Duration passed = Duration.ZERO;

    private final Packer packer = new Rewrites(
                    metadata,
                    maps,
                    buckets,
                    writer,
                    tiers,
                    keyStore,
                    new LockSettings(),
                    Runnable::run,
                    () -> Instant.now().plus(passed))
            .packing(() -> _ -> true, Duration.ofHours(1));
    private Bucket mixed;

    @BeforeEach
    void addFlash() throws Exception {
        for (int i = 0; i < 3; i++) {
            flash.add(new Disk(new DiskId(new UUID(4, i)), members.get(i).node(), "/f", Disk.State.HEALTHY, SIZE, SIZE)
                    .withClass(FLASH));
            group.given().disk(flash.getLast());
        }
        group.given()
                .volume(new Volume(
                        ON_FLASH,
                        1,
                        "replica-3~flash",
                        ProtectionScheme.parse("replica-3"),
                        Volume.State.OPEN,
                        flash.stream()
                                .map(disk -> new Member(disk.node(), disk.id()))
                                .toList()));
        mixed = bucketWith("mixed", "ec-4+2", DiskClass.DEFAULT);
    }

    private Bucket bucketWith(String name, String large, DiskClass largeClass) throws Exception {
        group.execute(new ProtectionCommand.CreatePolicy(new ProtectionPolicy(
                name,
                ProtectionScheme.parse(large),
                ProtectionScheme.parse("replica-3"),
                LARGE,
                null,
                Sites.ANY,
                false,
                largeClass,
                FLASH)));
        maps.refresh();
        return convert(newBucket(name), name);
    }

    private Bucket convert(Bucket bucket, String policy) throws Exception {
        buckets.convert(bucket, policy);
        finish(converter);
        assertThat(buckets.conversions(true)).isEmpty();
        return group.bucket(bucket.name());
    }

    private void report(Disk.State state, long free) throws Exception {
        group.given().disk(flash.getFirst().withReport(state, SIZE, free));
        maps.refresh();
    }

    private VolumeId placeOf(Bucket bucket, String key) {
        return slices(bucket, key).getLast().volume();
    }

    private VolumeId putSmall() throws Exception {
        assertThat(writer.room(mixed, SMALL)).isEqualTo(Long.MAX_VALUE);
        assertHas(mixed, "small", put(mixed, "small", SMALL));
        assertThat(slices(mixed, "small").getFirst().standsInFor()).isNull();
        return placeOf(mixed, "small");
    }

    private Optional<Overflow> overflow() {
        return Overflow.of(group.map(), group.map().policy("mixed").orElseThrow());
    }

    private int chunksOnFlash() throws Exception {
        reclaim();
        return store.chunksOn(flash.getLast().id());
    }

    private void packAfter(Duration time) throws Exception {
        passed = passed.plus(time);
        finish(packer);
    }

    @ParameterizedTest
    @CsvSource({
        "HEALTHY, 19, class flash is full",
        "READ_ONLY, 0, class flash is full",
        "READ_ONLY, 50, too few disks of class flash",
        "FAILED, 0, needs 3 disks; there are 2"
    })
    void smallExtentsOverflowAndReturn(Disk.State state, int freePercent, String reason) throws Exception {
        report(state, SIZE / 100L * freePercent);
        assertThat(overflow().orElseThrow().reason()).contains(reason);
        assertThat(putSmall()).isEqualTo(COPIES);
        report(Disk.State.HEALTHY, SIZE / 4);
        assertThat(overflow()).isEmpty();
        assertThat(putSmall()).isEqualTo(ON_FLASH);
    }

    @Test
    void theRoomForASmallUploadCoversNoLargeOneThatWouldBeRefused() throws Exception {
        members.forEach(member -> store.freeBytes.put(member.disk(), 0L));
        assertThat(writer.room(mixed, SMALL)).isBetween((long) SMALL, LARGE - 1L);
        assertThatThrownBy(() -> writer.room(mixed, LARGE)).hasMessageContaining("no room");
    }

    @Test
    void theCheckOfAnUploadDoesNotCountOnTemporaryReplicasThatAFullDiskWouldForbid() throws Exception {
        store.freeBytes.put(members.getFirst().disk(), 0L);
        assertThat(writer.room(mixed, LARGE)).isEqualTo(Long.MAX_VALUE);

        Disk ofCopies = group.map().disks().get(members.getLast().disk());
        group.given().disk(ofCopies.withReport(Disk.State.HEALTHY, SIZE, SIZE / 20));
        maps.refresh();
        assertThatThrownBy(() -> writer.room(mixed, LARGE)).hasMessageContaining("no room");
    }

    @ParameterizedTest
    @EnumSource(names = {"CREATE", "FULL_AT_COMMIT", "WRITE"})
    void aRefusalThatTheMapDoesNotKnowFailsNoWrite(MemoryChunkStore.Fault fault) throws Exception {
        flash.forEach(disk -> store.faults.put(disk.id(), Set.of(fault)));
        assertThat(putSmall()).isEqualTo(COPIES);
    }

    @Test
    void aRelabelledDiskIsSparedButFailsNoWrite() throws Exception {
        Bucket fast = bucketWith("fast", "replica-3", FLASH);
        group.execute(new NodeCommand.SetDiskClass(flash.getFirst().id(), DiskClass.DEFAULT));
        maps.refresh();
        assertThat(putSmall()).isEqualTo(COPIES);
        put(fast, "k", SMALL);
        assertThat(placeOf(fast, "k")).isEqualTo(ON_FLASH);
    }

    @Test
    void aPolicyOnOneFullClassRefusesWritesAndNamesIt() throws Exception {
        Bucket fast = bucketWith("fast", "replica-3", FLASH);
        report(Disk.State.READ_ONLY, 0);
        assertThatThrownBy(() -> put(fast, "k", SMALL)).hasMessageContaining("the disks of class flash are full");
    }

    @Test
    void aFullClassIsPackedAtOnceAndOverflowedExtentsWithAge() throws Exception {
        for (int i = 0; i < 8; i++) {
            put(mixed, "k" + i, SMALL);
        }
        packAfter(Duration.ZERO);
        assertThat(placeOf(mixed, "k0")).isEqualTo(ON_FLASH);
        report(Disk.State.READ_ONLY, 0);
        putSmall();
        putSmall();
        putSmall();
        packAfter(Duration.ofMinutes(5));
        assertThat(placeOf(mixed, "k0")).isEqualTo(CODED);
        assertThat(placeOf(mixed, "small")).isEqualTo(COPIES);
        assertThat(chunksOnFlash()).isZero();
        packAfter(Duration.ofHours(2));
        assertThat(placeOf(mixed, "small")).isEqualTo(CODED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ec-4+2", "replica-3"})
    void extentsThatNoPackTakesLeaveFlashToo(String large) throws Exception {
        Bucket bucket = bucketWith("source", large, DiskClass.DEFAULT);
        Bucket other = convert(newBucket("other"), "source");
        packAfter(Duration.ZERO);
        byte[] bytes = put(bucket, "tailed", 2 * LARGE - 1);
        share(bucket, "tailed", other, "copy");
        assertThat(placeOf(other, "copy")).isEqualTo(ON_FLASH);
        packAfter(Duration.ofHours(25));
        assertThat(chunksOnFlash()).isZero();
        assertHas(other, "copy", bytes);
        List<ExtentSlice> moved = slices(bucket, "tailed");
        packAfter(Duration.ofDays(8));
        assertThat(slices(bucket, "tailed")).isEqualTo(moved);
    }

    @Test
    void extentsStayWhereTheLargeClassToleratesLess() throws Exception {
        for (int i = 0; i < 3; i++) {
            group.given().node(new Node(members.get(i).node(), "s/own" + i + "/" + i, "host:" + i));
        }
        maps.refresh();
        putSmall();
        packAfter(Duration.ofHours(2));
        assertThat(placeOf(mixed, "small")).isEqualTo(ON_FLASH);
    }

    @Test
    void conversionsAndTransitionsFreeTheFlash() throws Exception {
        Bucket bucket = bucketWith("fast", "replica-3", FLASH);
        byte[] bytes = put(bucket, "k", LARGE + SMALL);
        bucket = convert(bucket, "replica-3");
        assertThat(chunksOnFlash()).isZero();
        bucket = convert(bucket, "fast");
        assertThat(chunksOnFlash()).isEqualTo(2);
        StorageClass cold = tiers.define("COLD", "replica-3", null, false);
        Step mover = rewrites.moves(() -> _ -> true);
        group.execute(
                GROUP,
                new TierCommand.SetClasses(
                        ref(bucket),
                        List.of(ClassChange.of(
                                find(bucket, "k", VersionSelector.LATEST).version(), cold))));
        finish(mover);
        assertThat(chunksOnFlash()).isZero();
        assertHas(bucket, "k", bytes);
        share(bucket, "k", bucket, "copy");
        finish(mover);
        assertThat(placeOf(bucket, "copy")).as("a copy in the standard class").isEqualTo(ON_FLASH);
    }

    @Test
    void anUploadToAStorageClassOnOtherDisksNeverTouchesTheFlash() throws Exception {
        Bucket hot = bucketWith("hot", "replica-3", FLASH);
        tiers.define("COLD", "replica-3", null, false);
        ObjectAttributes cold = tiers.classes().assign(hot, ClassMark.NONE.onto(ObjectAttributes.EMPTY, "COLD"));
        NewObject object = new NewObject(hot, "k", OWNER, cold, plain, WriteCondition.NONE, Switches.DEFAULT);

        objects.put(object, content("k", SMALL));
        Upload upload = objects.uploads().create(object, OWNER, null, null);
        objects.uploads().putPart(new NewPart(hot, upload, 1, plain, Switches.DEFAULT), content("part", SMALL));

        assertThat(placeOf(hot, "k")).isEqualTo(COPIES);
        assertThat(chunksOnFlash()).isZero();
        write(hot, "plain", SMALL, plain);
        assertThat(placeOf(hot, "plain")).isEqualTo(ON_FLASH);
    }

    @Test
    void aWeakerClassOnOtherDisksGetsNoUploadThatMayBeLocked() throws Exception {
        Bucket hot = bucketWith("hot", "replica-3", FLASH);
        group.given()
                .volume(new Volume(
                        new VolumeId(4),
                        1,
                        "replica-1",
                        ProtectionScheme.parse("replica-1"),
                        Volume.State.OPEN,
                        members.subList(0, 1)));
        maps.refresh();
        tiers.define("WEAK", "replica-1", null, false);
        buckets.set(
                hot,
                new BucketSetting.Locks(
                        new ObjectLock(true, new ObjectLock.DefaultRetention(RetentionMode.COMPLIANCE, 1, 0))));
        hot = group.bucket("hot");
        ObjectAttributes weak = tiers.classes().assign(hot, ClassMark.NONE.onto(ObjectAttributes.EMPTY, "WEAK"));

        objects.put(
                new NewObject(hot, "k", OWNER, weak, plain, WriteCondition.NONE, Switches.DEFAULT),
                content("k", SMALL));
        finish(rewrites.moves(() -> _ -> true));

        assertThat(placeOf(hot, "k")).isEqualTo(ON_FLASH);
    }

    @Test
    void flashInOneHostTakesNothingWhileTheOtherClassSurvivesThatHost() throws Exception {
        for (int i = 0; i < 6; i++) {
            group.given().node(new Node(members.get(i).node(), "s/r/" + Math.max(i, 2), "host:" + i));
        }
        maps.refresh();
        assertThat(putSmall()).isEqualTo(COPIES);
        assertThat(overflow().orElseThrow().reason()).contains("class flash is in too few hosts");

        group.given().node(new Node(members.getFirst().node(), "s/r/0", "host:0"));
        maps.refresh();
        assertThat(putSmall()).isEqualTo(ON_FLASH);
    }

    @Test
    void aWriteWithoutARetryBufferDoesNotDependOnTheFlash() throws Exception {
        ExtentPlacer placer =
                new ExtentPlacer(places, new DegradedWrites(metadata), InstantSource.system(), () -> random);
        List<PlacedExtent> open = new ArrayList<>();
        try {
            while (open.size() <= MemoryBudget.PROCESS.buffers(64)) {
                open.add(new PlacedExtent(
                        placer, new ExtentReader(places, buffers), "mixed", GROUP, 100_000, Seal.NONE));
            }
            flash.forEach(disk -> store.faults.put(disk.id(), Set.of(MemoryChunkStore.Fault.FULL_AT_COMMIT)));
            PlacedExtent last = open.getLast();
            last.write(ByteBuffer.allocate(100_000));
            last.commit();
            last.await();
            assertThat(last.slice(0).volume()).isEqualTo(COPIES);
        } finally {
            open.forEach(PlacedExtent::close);
        }
    }
}

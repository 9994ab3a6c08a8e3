package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.VolumeId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.rewrite.ConversionProgress;
import io.coffer.common.metadata.rewrite.ListRevisits;
import io.coffer.common.metadata.rewrite.Revisit;
import io.coffer.common.metadata.tier.ClassChange;
import io.coffer.common.metadata.tier.ClassMark;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.common.metadata.tier.TierCommand;
import io.coffer.common.metadata.tier.TierQuery;
import io.coffer.common.metadata.tier.TierUsage;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;

/** A bucket with Object Lock and three copies, and the jobs that move its bytes. */
abstract class LockFixture extends RewriteFixture {
    static final VolumeId ONE_COPY = new VolumeId(3);
    static final long UNTIL = 4_000_000_000_000L;
    static final VersionChange RETENTION = retention(UNTIL);

    final Step mover = rewrites.moves(() -> hash -> true);
    final Step upkeep = rewrites.upkeep(() -> hash -> true);
    final Step locker = rewrites.locks(() -> hash -> true);
    final Step search = rewrites.lockSearch(() -> hash -> true);
    Bucket bucket;

    static VersionChange retention(long until) {
        return new VersionChange.Retention(RetentionMode.COMPLIANCE, until, false);
    }

    @BeforeEach
    void create() throws Exception {
        buckets.set(newBucket("vault"), new BucketSetting.Locks(new ObjectLock(true, null)));
        bucket = group.bucket("vault");
        group.given()
                .volume(new Volume(
                        ONE_COPY,
                        1,
                        "replica-1",
                        new ProtectionScheme.Replicated(1),
                        Volume.State.OPEN,
                        members.subList(0, 1)));
        maps.refresh();
    }

    StorageClass tier(boolean isNamedInSettings) throws Exception {
        remote.hasObjectLock = true;
        remote.isNamedInSettings = isNamedInSettings;
        return tiers.define("COLD", "", new StorageClass.Tier("r", "b", "", "", false), false);
    }

    ObjectVersion head(String key) {
        return find(bucket, key, VersionSelector.LATEST).version();
    }

    void change(ObjectVersion version, VersionChange change) {
        group.execute(
                GROUP,
                TestValues.changeVersion(
                        ref(bucket), version.key(), new VersionSelector.Exact(version.version()), change));
    }

    byte[] putLocked(String key) throws Exception {
        byte[] bytes = put(bucket, key, LARGE);
        change(head(key), RETENTION);
        return bytes;
    }

    void transition(String key, StorageClass to) {
        group.execute(GROUP, new TierCommand.SetClasses(ref(bucket), List.of(ClassChange.of(head(key), to))));
    }

    List<VolumeId> volumes(ObjectVersion version) {
        return find(bucket, version.key(), new VersionSelector.Exact(version.version())).runs().stream()
                .map(run -> ((DataRun.ExtentRun) run).slice().volume())
                .distinct()
                .toList();
    }

    void convert(String policy, Step job) throws Exception {
        buckets.convert(bucket, policy);
        finish(job);
        bucket = group.bucket("vault");
    }

    ConversionProgress progress() throws Exception {
        return buckets.conversions(false).getFirst().progress();
    }

    void assertStaysInCluster(String key, byte[] bytes) throws Exception {
        reclaim();
        finish(upkeep);
        assertThat(volumes(head(key))).containsExactly(COPIES);
        assertThat(ClassMark.of(head(key).attributes())).isEqualTo(ClassMark.NONE);
        assertThat(tiers.usage(0)).isEqualTo(TierUsage.NONE);
        assertThat(remote.extents()).isEmpty();
        assertHas(bucket, key, bytes);
    }

    /** The locks that the job for locks has not finished. */
    List<String> waitingLocks() {
        return group.ask(GROUP, new TierQuery.ListNewLocks(new ListRevisits(null, 1000))).revisits().stream()
                .map(Revisit::key)
                .toList();
    }
}

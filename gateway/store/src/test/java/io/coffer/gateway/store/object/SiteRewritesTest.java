package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.FailureDomain;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.SiteOutage;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.UploadId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.ProtectionCommand;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.rewrite.ConversionProgress;
import io.coffer.common.metadata.standin.ListStandIns;
import io.coffer.gateway.core.error.RequestException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Conversions and packing under schemes for each site. Sites a and b have three further hosts each. */
class SiteRewritesTest extends RewriteFixture {
    private static final VolumeId OF_LARGE = new VolumeId(3);
    private static final VolumeId OF_SMALL = new VolumeId(4);

    private final List<Member> inSites = new ArrayList<>();
    private final Map<String, byte[]> objects = new TreeMap<>();
    private Bucket bucket;

    private void define(String scheme) throws Exception {
        define(scheme, false);
    }

    private void define(String scheme, boolean continues) throws Exception {
        ProtectionPolicy standard = ProtectionPolicy.of(ProtectionScheme.parseWithSites(scheme));
        define(new ProtectionPolicy(
                "sites",
                standard.large(),
                standard.small(),
                standard.smallBelow(),
                null,
                standard.sites(),
                continues,
                DiskClass.DEFAULT,
                DiskClass.DEFAULT));
    }

    private void define(ProtectionPolicy policy) throws Exception {
        for (int i = 0; i < 6; i++) {
            Member member = new Member(new NodeId(new UUID(3, i)), new DiskId(new UUID(4, i)));
            group.given().node(new Node(member.node(), (i < 3 ? "a" : "b") + "/r/" + i, "far:" + i));
            group.given().disk(new Disk(member.disk(), member.node(), "/d", Disk.State.HEALTHY, 1 << 30, 1 << 30));
            inSites.add(member);
        }
        group.execute(new ProtectionCommand.CreatePolicy(policy));
        add(OF_LARGE, policy.kindFor(LARGE), inSites);
        if (!policy.small().equals(policy.large())) {
            add(OF_SMALL, policy.kindFor(0), inSites.subList(1, 5));
        }
        maps.refresh();
        bucket = newBucket("bucket");
    }

    private void add(VolumeId id, VolumeKind kind, List<Member> on) {
        group.given().volume(new Volume(id, 1, kind.toString(), kind.scheme(), Volume.State.OPEN, on));
    }

    private void convert(String policy) throws Exception {
        buckets.convert(bucket, policy);
        finish(converter);
        reclaim();
        bucket = group.bucket("bucket");
        assertThat(buckets.conversions(false).getFirst().progress().stage())
                .isEqualTo(ConversionProgress.Stage.CONVERTED);
    }

    private void assertReadable() throws Exception {
        for (String key : objects.keySet()) {
            assertHas(bucket, key, objects.get(key));
        }
    }

    private void loseFirstSite() {
        inSites.subList(0, 3)
                .forEach(member -> store.faults.put(member.disk(), Set.of(MemoryChunkStore.Fault.UNAVAILABLE)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a:3,b:3:async", "a:ec-2+1,b:ec-2+1:async", "a:ec-2+1,b:ec-2+1"})
    void convertedObjectsAreInEverySiteAtOnceAndCanBeConvertedBack(String scheme) throws Exception {
        define(scheme);
        objects.put("inlined", put(bucket, "inlined", 10));
        objects.put("small", put(bucket, "small", SMALL));
        objects.put("large", put(bucket, "large", 2 * LARGE + 1));

        convert("sites");
        assertThat(members).allMatch(member -> store.chunksOn(member.disk()) == 0);
        loseFirstSite();
        assertReadable();

        store.faults.clear();
        convert("ec-4+2");
        assertThat(inSites).allMatch(member -> store.chunksOn(member.disk()) == 0);
        assertReadable();
    }

    @Test
    void packsAreInEverySiteAtOnce() throws Exception {
        define("a:ec-2+1,b:ec-2+1:async");
        convert("sites");
        for (int i = 0; i < 40; i++) {
            objects.put("small-" + i, put(bucket, "small-" + i, SMALL));
        }
        ahead = ahead.plusHours(2);
        finish(rewrites.packing(() -> hash -> true, Duration.ofHours(1)));
        reclaim();

        assertThat(slices(bucket, "small-0")).allMatch(slice -> slice.packing() != null);
        loseFirstSite();
        assertReadable();
    }

    private void setFirstSite(Node.State state) throws Exception {
        for (Member member : inSites.subList(0, 3)) {
            group.given().node(group.map().nodes().get(member.node()).withState(state));
        }
        maps.refresh();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void bytesFromAnOutageReachTheReturnedSiteByPackingOrAsStandIns(boolean packsFirst) throws Exception {
        define("a:ec-2+1,b:ec-2+1", true);
        convert("sites");
        setFirstSite(Node.State.DOWN);
        int id = 10;
        for (VolumeKind kind : SiteOutage.of(group.map()).stream()
                .flatMap(outage -> outage.kinds().stream())
                .distinct()
                .toList()) {
            add(new VolumeId(id++), kind, inSites.subList(3, 3 + kind.scheme().width()));
        }
        maps.refresh();
        for (int i = 0; i < 40; i++) {
            objects.put("small-" + i, put(bucket, "small-" + i, SMALL));
        }
        objects.put("large", put(bucket, "large", LARGE));
        objects.put("parts", bytes(LARGE + 1));
        UploadId upload = upload(bucket, "parts", objects.get("parts"));
        share(bucket, "small-0", bucket, "copy");
        objects.put("copy", objects.remove("small-0"));
        delete(bucket, "small-0");
        assertThat(standIns()).hasSize(43);

        setFirstSite(Node.State.UP);
        ahead = ahead.plusHours(2);
        Step packing = rewrites.packing(() -> hash -> true, Duration.ofHours(1));
        if (packsFirst) {
            finish(packing);
        }
        for (ExtentSlice standIn : standIns()) {
            assertThat(writer.standInCoder(metadata).code(standIn)).isTrue();
        }
        complete(bucket, "parts", upload);
        finish(packing);
        reclaim();

        assertThat(standIns()).isEmpty();
        assertThat(slices(bucket, "small-1")).allMatch(slice -> slice.packing() != null);
        inSites.subList(3, 6)
                .forEach(member -> store.faults.put(member.disk(), Set.of(MemoryChunkStore.Fault.UNAVAILABLE)));
        assertReadable();
    }

    private List<ExtentSlice> standIns() {
        return group.ask(GROUP, new ListStandIns(null, 100)).extents();
    }

    @Test
    void aBacklogDoesNotMakeSharedBytesBeCopiedTwice() throws Exception {
        define("a:3,b:3:async");
        Bucket other = newBucket("other");
        put(bucket, "shared", LARGE);
        share(bucket, "shared", other, "copy");
        convert("sites");
        put(bucket, "backlog", LARGE);
        maps.refresh();

        buckets.convert(other, "sites");
        finish(converter);
        assertThat(slices(other, "copy")).isEqualTo(slices(bucket, "shared"));
    }

    @Test
    void temporaryCopiesDoNotTakeTheLastRoom() throws Exception {
        define("a:ec-2+1,b:ec-2+1");
        convert("sites");
        for (Member member : inSites) {
            boolean isFull = member.equals(inSites.getFirst());
            group.given()
                    .disk(new Disk(
                            member.disk(),
                            member.node(),
                            "/d",
                            isFull ? Disk.State.READ_ONLY : Disk.State.HEALTHY,
                            100L << 30,
                            isFull ? 0 : 8L << 30));
        }
        maps.refresh();

        assertThatThrownBy(() -> put(bucket, "large", LARGE)).isInstanceOf(RequestException.class);
        assertThat(store.chunks()).isZero();
    }

    @Test
    void theCheckBeforeAnUploadAcceptsACodeInTheRemainingSiteAsTheWriteDoes() throws Exception {
        ProtectionScheme coded = ProtectionScheme.parseWithSites("a:ec-2+1,b:ec-2+1");
        // The temporary replicas of this policy need not be on separate hosts, so they count as weaker.
        define(new ProtectionPolicy(
                "sites",
                coded,
                coded,
                0,
                FailureDomain.HOST,
                ProtectionPolicy.of(coded).sites(),
                true,
                DiskClass.DEFAULT,
                DiskClass.DEFAULT));
        convert("sites");
        Member full = inSites.getFirst();
        group.given().disk(new Disk(full.disk(), full.node(), "/d", Disk.State.READ_ONLY, 100L << 30, 0));
        for (Member member : inSites.subList(3, 6)) {
            group.given().disk(new Disk(member.disk(), member.node(), "/d", Disk.State.HEALTHY, 100L << 30, 50L << 30));
        }
        setFirstSite(Node.State.DOWN);
        add(new VolumeId(10), SiteOutage.of(group.map()).getFirst().kinds().getFirst(), inSites.subList(3, 6));
        maps.refresh();

        assertHas(bucket, "large", put(bucket, "large", LARGE));
        assertThat(writer.room(bucket, LARGE)).isGreaterThanOrEqualTo(LARGE);
    }
}

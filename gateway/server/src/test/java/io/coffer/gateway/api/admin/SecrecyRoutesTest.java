package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.cluster.HeldOrphans;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.reclaim.PlaintextTraces;
import io.coffer.common.metadata.rewrite.EncryptionProgress;
import io.coffer.common.metadata.rewrite.PlaintextCommand;
import io.coffer.common.metadata.rewrite.PlaintextQuery;
import io.coffer.common.metadata.rewrite.PlaintextWalk;
import io.coffer.common.metadata.rewrite.TierPlaintext;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.common.metadata.value.KeyCustody;
import io.coffer.gateway.Wiring;
import io.coffer.gateway.feature.health.secrecy.DriveReport;
import io.coffer.gateway.feature.health.secrecy.DriveReport.Directory;
import io.coffer.gateway.feature.health.secrecy.Secrecy;
import io.coffer.gateway.store.rewrite.Rewrites;
import io.coffer.gateway.store.tier.Tiers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The status of encryption and the verdicts on drives, in a store that release 0.5.0 has founded. */
final class SecrecyRoutesTest extends AdminFixture {
    private static final Node DATA = node(1, Node.Role.DATASERVER, "data");
    private static final Node GATEWAY = node(2, Node.Role.GATEWAY, "gate");
    private static final Node META = node(3, Node.Role.METASERVER, "meta");
    private static final Node SINGLE = new Node(DATA.id(), "site/rack/host", "");

    private final List<Node> nodes = new ArrayList<>(List.of(DATA, GATEWAY, META));
    private final Map<DiskId, Disk> disks = new LinkedHashMap<>();
    private final Map<DiskId, Directory> directories = new LinkedHashMap<>();
    private final Set<NodeId> silent = new HashSet<>();
    private final List<Volume> volumes = new ArrayList<>();

    private final Secrecy recorder = new Secrecy(new Secrecy.Dependencies(
            metadata,
            masterKeys,
            Wiring.find(gateway, Tiers.class).classes(),
            Wiring.find(gateway, Rewrites.class)::encryptionProgress,
            Wiring.find(gateway, Rewrites.class).reencryption()::progress,
            this::report,
            _ -> Map.of(),
            clock));

    @Override
    int firstVersion() {
        return KnownVersions.RELEASE_0_5;
    }

    private static Node node(int id, Node.Role role, String name) {
        return new Node(new NodeId(new UUID(0, id)), role, name, "site/rack/host", "h:" + id, "", Node.State.UP, false);
    }

    private static Directory directory(String disk, String path, long created, String serial) {
        List<String> drives = serial.isEmpty() ? List.of() : List.of(serial);
        return new Directory(disk, path, created, drives, drives, "file system of " + path);
    }

    private Optional<DriveReport> report(NodeId node) {
        List<Directory> own = new ArrayList<>(List.of(directory("", "/var/lib/" + node, 0, "SYSTEM")));
        if (node.equals(DATA.id())) {
            own.addAll(directories.values());
        }
        return silent.contains(node) ? Optional.empty() : Optional.of(new DriveReport("machine", own));
    }

    private DiskId add(String path, String serial) throws Exception {
        now += 1000;
        return add(path, serial, now);
    }

    private DiskId add(String path, String serial, long created) throws Exception {
        DiskId id = new DiskId(new UUID(1, random.nextLong()));
        disks.put(id, new Disk(id, DATA.id(), path, Disk.State.HEALTHY, 1000, 900));
        directories.put(id, directory(id.toString(), path, created, serial));
        record();
        return id;
    }

    private void fail(DiskId id) throws Exception {
        disks.computeIfPresent(id, (_, disk) -> disk.withReport(Disk.State.FAILED, 1000, 900));
        directories.remove(id);
        record();
    }

    private void remove(DiskId id) throws Exception {
        disks.remove(id);
        group.execute(new NodeCommand.RemoveDisk(id));
        directories.remove(id);
        record();
    }

    private void record() throws Exception {
        group.given()
                .map(ClusterMap.of(group.map().revision() + 1, nodes, List.copyOf(disks.values()), volumes, List.of()));
        var _ = recorder.record();
    }

    private void upgrade() throws Exception {
        raiseTo(KnownVersions.RELEASE_0_6);
        record();
    }

    private void reach(PlaintextTraces.Stage stage) throws Exception {
        now += 1000;
        long walked = group.ask(GroupId.ONLY_BUCKETS, new PlaintextQuery.GetEncryptionProgress())
                .finishedMillis();
        group.given()
                .document(ValueNames.PLAINTEXT_TRACES, new PlaintextTraces(stage, 1, walked, now, Set.of()).encode());
    }

    /** From here on, only the drives of the metaservers are from the time of the plaintext. */
    private void upgradeCompletely() throws Exception {
        upgrade();
        reach(PlaintextTraces.Stage.GONE);
    }

    private void custody(long generation, String whyWhole, Map<DiskId, KeyCustody.Holding> holdings) {
        group.given().document(ValueNames.KEY_CUSTODY, new KeyCustody(generation, whyWhole, "", holdings).encode());
    }

    private JsonNode returnable(Object name) {
        return ok("GET", "/v1/disks/" + name.toString().replace("/", "%2F") + "/returnable", "");
    }

    private String verdict(Object name) {
        JsonNode answer = returnable(name);
        return answer.get("answer").asString() + " "
                + answer.get("objections").valueStream().map(JsonNode::asString).toList() + " "
                + answer.get("remedy").asString();
    }

    private String summary() {
        String summary = ok("GET", "/v1/encryption", "").get("summary").asString();
        assertThat(ok("GET", "/v1/status", "").at("/encryption/summary").asString())
                .isEqualTo(summary);
        return summary;
    }

    private List<String> alarms() {
        return ok("GET", "/v1/health", "")
                .get("alarms")
                .valueStream()
                .filter(alarm -> alarm.get("kind").asString().equals("ENCRYPTION_STALLED"))
                .map(alarm -> alarm.get("problem").asString())
                .toList();
    }

    @Test
    void theStatusNamesEachTierWithPlaintextAndItsRecall() throws Exception {
        add("/old", "OLD");
        upgradeCompletely();
        StorageClass cold = Wiring.find(gateway, Tiers.class).define("COLD", "replica-1", null, false);
        EncryptionProgress done = group.ask(GroupId.ONLY_BUCKETS, new PlaintextQuery.GetEncryptionProgress());
        EncryptionProgress remote = new EncryptionProgress(
                done.state(), done.finishedMillis(), 0, 0, List.of(new TierPlaintext(cold.id(), 2048)), "");
        group.intercept((call, proceed) -> call.message() instanceof PlaintextQuery.GetEncryptionProgress
                ? CompletableFuture.completedFuture(remote)
                : proceed.get());

        assertThat(summary())
                .startsWith("every object on the drives is encrypted")
                .contains(
                        "of old objects in the tier COLD are not encrypted until 'coffer admin tier recall COLD'",
                        "but reaches no new one");
    }

    @Test
    void onlyADriveThatCameAfterTheLastPlaintextCanBeSentBack() throws Exception {
        DiskId old = add("/old", "OLD");
        assertThat(summary()).isEqualTo("it begins for all objects with 'coffer admin upgrade finish'");
        assertThat(group.document(ValueNames.DRIVE_HISTORY + DATA.id())).isEmpty();
        assertThat(verdict(old)).isEqualTo("NO [IN_USE, PLAINTEXT, UNCHECKED] DRAIN");

        upgrade();
        reach(PlaintextTraces.Stage.ORPHANS);
        DiskId early = add("/early", "EARLY", Long.MAX_VALUE);
        assertThat(summary())
                .startsWith("every object is encrypted; deleted plaintext may lie on 3 drives, and can reach new ones");
        reach(PlaintextTraces.Stage.GONE);
        DiskId late = add("/late", "LATE");
        DiskId returned = add("/returned", "RETURNED", 5);
        assertThat(summary())
                .isEqualTo("every object is encrypted; deleted plaintext may lie on 4 drives, but reaches no new one");
        assertThat(ok("GET", "/v1/encryption", "")
                        .get("plaintextDrives")
                        .valueStream()
                        .map(JsonNode::asString))
                .containsExactly("host:/early", "host:/old", "host:/returned", "the system disk of meta");
        assertThat(health.metrics().value("coffer.encryption.plaintext.drives")).isEqualTo(4);
        assertThat(health.metrics().value("coffer.encryption.complete")).isEqualTo(1);
        assertThat(verdict(late)).isEqualTo("NO [IN_USE] DRAIN");

        fail(old);
        fail(late);
        remove(early);
        remove(returned);
        assertThat(verdict("OLD")).isEqualTo("NO [PLAINTEXT] DESTROY");
        assertThat(verdict("EARLY")).isEqualTo("NO [PLAINTEXT] ERASE");
        assertThat(verdict("RETURNED")).isEqualTo("NO [PLAINTEXT] ERASE");
        assertThat(verdict("LATE")).isEqualTo("YES [] NONE");
        assertThat(returnable(late).get("reveals").asString()).isEqualTo("CIPHERTEXT");
        assertThat(verdict("SYSTEM")).startsWith("NO [IN_USE, PLAINTEXT, CLUSTER_KEY");
        assertThat(verdict("OTHER")).isEqualTo("UNKNOWN [NO_RECORD] ERASE");
    }

    @Test
    void aDriveKeepsItsNamesAfterItsDiskAndItsNodeWereRemoved() throws Exception {
        upgradeCompletely();
        DiskId dead = add("/a", "DEAD");
        fail(dead);
        disks.put(dead, new Disk(dead, DATA.id(), "", Disk.State.FAILED, 1000, 900));
        DiskId successor = add("/a", "NEXT");
        assertThat(returnable("host:/a").get("diskId").asString()).isEqualTo(dead.toString());
        remove(dead);
        for (String name : List.of(dead.toString(), "DEAD", "/a/", "host:/a", "rack/host:/a", "data:/a")) {
            assertThat(verdict(name)).as(name).isEqualTo("YES [] NONE");
        }
        assertThat(verdict("other:/a")).startsWith("UNKNOWN");

        remove(successor);
        refused(run("GET", "/v1/disks/%2Fa/returnable", ""), 400, "InvalidArgument");
        group.execute(new NodeCommand.RemoveNode(DATA.id()));
        assertThat(verdict("DEAD")).isEqualTo("YES [] NONE");
    }

    @Test
    void aDriveWithAnEarlierLifeOrTheLastCopyGetsNoYes() throws Exception {
        DiskId before = add("/a", "USED");
        upgradeCompletely();
        remove(before);
        fail(add("/b", "USED"));
        assertThat(verdict("USED")).isEqualTo("UNKNOWN [EARLIER_USE] DESTROY");

        DiskId last = add("/c", "LAST");
        volumes.add(new Volume(
                new VolumeId(1),
                1,
                "replica-1",
                new ProtectionScheme.Replicated(1),
                Volume.State.OPEN,
                List.of(new Member(DATA.id(), last))));
        fail(last);
        assertThat(verdict("LAST")).isEqualTo("NO [NEEDED] KEEP");
    }

    @Test
    void aDiskOnTheDriveOfAGatewayHoldsTheKeyWithoutAnAlarm() throws Exception {
        upgradeCompletely();
        DiskId beside = add("/a", "SYSTEM");
        assertThat(summary())
                .contains("; the built-in key itself is on host:/a, because the directory of a gateway or metaserver");
        assertThat(health.metrics().value("coffer.encryption.key.drives")).isEqualTo(1);
        assertThat(alarms()).isEmpty();
        fail(beside);
        assertThat(verdict(beside)).contains("CLUSTER_KEY");

        DiskId unidentified = add("/b", "");
        fail(unidentified);
        assertThat(verdict(unidentified)).isEqualTo("UNKNOWN [EARLIER_USE, UNCHECKED] DESTROY");
        silent.add(GATEWAY.id());
        fail(add("/c", "UNSEEN"));
        assertThat(verdict("UNSEEN")).isEqualTo("UNKNOWN [UNCHECKED] DESTROY");
    }

    @Test
    void theStatusAdvisesAReplacementOnlyWhenANewDriveGetsNoPlaintext() throws Exception {
        nodes.clear();
        nodes.add(SINGLE);
        DiskId old = add("/a/disk", "A");
        upgrade();
        custody(1, "", Map.of(old, new KeyCustody.Holding(1, true, false)));
        reach(PlaintextTraces.Stage.ORPHANS);
        assertThat(summary()).endsWith("wait until plaintext reaches no new drive before you replace them");

        reach(PlaintextTraces.Stage.GONE);
        assertThat(summary()).endsWith("replace such a drive, or drain and erase it and add it again");
    }

    @Test
    void aSingleNodesDriveIsJudgedByItsShareOfTheKey() throws Exception {
        nodes.clear();
        nodes.add(SINGLE);
        upgradeCompletely();
        DiskId first = add("/a/disk", "A");
        custody(0, "there is one drive: add another", Map.of(first, new KeyCustody.Holding(0, true, false)));
        assertThat(summary())
                .isEqualTo(
                        "every object is encrypted; the built-in key itself is on /a, because there is one drive: add another");

        DiskId second = add("/b/disk", "B");
        DiskId third = add("/c/disk", "C");
        KeyCustody.Holding share = new KeyCustody.Holding(1, false, false);
        custody(1, "", Map.of(first, new KeyCustody.Holding(2, true, false), second, share, third, share));
        assertThat(summary()).contains("traces of the built-in key may be on /a");
        fail(first);
        fail(second);
        assertThat(verdict("/a")).isEqualTo("NO [CLUSTER_KEY] DESTROY");
        assertThat(verdict("server:/b")).isEqualTo("YES [] NONE");
        assertThat(returnable("B").get("explanation").toString()).contains("the names of buckets, objects and users");
        fail(third);
        assertThat(verdict("B")).isEqualTo("NO [SHARES] DESTROY");
    }

    @Test
    void aDriveWithoutASerialNumberGetsNoYesOnceAnExposedOneHasLeft() throws Exception {
        nodes.clear();
        nodes.add(SINGLE);
        upgradeCompletely();
        DiskId exposed = add("/a/disk", "");
        DiskId clean = add("/b/disk", "");
        KeyCustody.Holding whole = new KeyCustody.Holding(1, true, false);
        custody(1, "", Map.of(exposed, whole, clean, new KeyCustody.Holding(1, false, false)));
        fail(clean);
        assertThat(verdict(clean)).isEqualTo("YES [] NONE");

        remove(exposed);
        DiskId formatted = add("/c/disk", "");
        custody(2, "", Map.of(exposed, whole, formatted, new KeyCustody.Holding(2, false, false)));
        fail(formatted);
        assertThat(verdict(formatted)).isEqualTo("UNKNOWN [EARLIER_USE] DESTROY");
    }

    @Test
    void aSingleNodesDriveFromBeforeARestoreGetsNoYes() throws Exception {
        nodes.clear();
        nodes.add(SINGLE);
        upgradeCompletely();
        DiskId before = add("/a/disk", "A");
        group.given()
                .document(
                        ValueNames.HELD_ORPHANS,
                        HeldOrphans.NONE.restoredAt(now + 1).encode());
        DiskId after = add("/b/disk", "B");
        custody(
                2,
                "",
                Map.of(
                        before,
                        new KeyCustody.Holding(1, false, false),
                        after,
                        new KeyCustody.Holding(2, false, false)));
        fail(before);
        fail(after);
        assertThat(verdict("A")).isEqualTo("UNKNOWN [RESTORED] DESTROY");
        assertThat(verdict("B")).isEqualTo("YES [] NONE");
    }

    @Test
    void theEncryptionOfOldObjectsShowsItsProgressAndAnAlarmWhileItIsHeldUp() throws Exception {
        Bucket bucket = group.given().bucket("old", ROOT);
        group.given().object(bucket, "k", 100);
        upgrade();
        assertThat(summary()).isEqualTo("new objects are encrypted; old objects follow, 0 B of 100 B done");
        assertThat(health.metrics().value("coffer.encryption.remaining.bytes")).isEqualTo(100);
        assertThat(alarms()).isEmpty();

        PlaintextWalk walk = group.ask(GroupId.ONLY_BUCKETS, new PlaintextQuery.ListPlaintextWalks(null, 1))
                .walks()
                .getFirst();
        group.execute(
                GroupId.ONLY_BUCKETS,
                new PlaintextCommand.AdvancePlaintextWalk(
                        bucket.id(), "", walk.sequence(), walk.position(), false, 0, "it lacks room"));
        assertThat(summary()).endsWith("but the job is stuck");
        assertThat(alarms()).containsExactly("Some old objects stay unencrypted. The last step failed: it lacks room.");
        done(run("POST", "/v1/jobs/encryption/pause", ""));
        assertThat(alarms()).containsExactly("Old objects stay unencrypted, because the job is paused.");
    }

    @Test
    void theRecordHasItsGoldenBytes() throws Exception {
        nodes.clear();
        nodes.add(SINGLE);
        upgrade();
        DiskId disk = add("/a/disk", "A", 7);
        assertThat(StandardCharsets.UTF_8
                        .decode(group.document(ValueNames.DRIVE_HISTORY + DATA.id())
                                .orElseThrow()
                                .value())
                        .toString())
                .isEqualTo("""
                        {"drives":[{"disk":"%s","node":"","location":"site/rack/host","path":"/a/disk","serials":["A"],\
                        "createdMillis":7,"failed":false,"plaintext":true,"keys":"NONE"}]}""".formatted(disk));
    }
}

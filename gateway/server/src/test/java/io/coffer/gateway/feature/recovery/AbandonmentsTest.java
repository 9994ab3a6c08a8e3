package io.coffer.gateway.feature.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.GroupId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.GetUsage;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.common.metadata.replica.ReplicaCommand;
import io.coffer.common.metadata.replica.SourceEntry;
import io.coffer.common.metadata.upload.UploadQuery;
import io.coffer.gateway.MemoryGateways.Client;
import io.coffer.gateway.Wiring;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.change.Subscriptions;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.metaserver.background.lifecycle.LifecycleEngine;
import io.coffer.metaserver.background.lifecycle.LifecyclePace;
import io.coffer.metaserver.background.lifecycle.LifecycleTally;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.memory.LedGroups;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The space that a thief has taken in a backup target comes back after a rollback. */
final class AbandonmentsTest extends RecoveryFixture {
    private static final String VERSIONING =
            "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>";

    private Client veeam;
    private LifecycleEngine engine;

    @BeforeEach
    void makeTarget() {
        call(operator, "POST backup-target-bounds");
        veeam = target("vault", "veeam");
        List<GroupId> groups = gateways.metadata.bucket("vault").partitions().stream()
                .map(Partition::group)
                .toList();
        engine = new LifecycleEngine(
                new Calls(gateways.metadata, gateways::now, new Random(1)),
                new LedGroups(groups, _ -> true),
                LifecyclePace.DEFAULT,
                new LifecycleTally(),
                Runnable::run);
    }

    /** Returns the id of the version. */
    private String lock(String key, String content, int days) {
        return veeam.ok(
                        "PUT",
                        "/vault/" + key,
                        content,
                        "x-amz-object-lock-mode",
                        "COMPLIANCE",
                        "x-amz-object-lock-retain-until-date",
                        inDays(days))
                .headers()
                .first("x-amz-version-id");
    }

    private JsonNode rollBack(String bucket, String to) throws Exception {
        moment();
        JsonNode status = complete(operator, "POST buckets/" + bucket + "/rollback {'to':'" + to + "'}");
        moment();
        return status;
    }

    private void scanAfter(int days) throws Exception {
        gateways.pass(Duration.ofDays(days));
        while (engine.run() == Step.Progress.MORE) {
            gateways.pass(Duration.ofMillis(10));
        }
    }

    private List<String> listed(String target, String element) {
        return Pattern.compile("<" + element + ">.*?<Key>(.*?)</Key>")
                .matcher(lab.ok("GET", target, "").text())
                .results()
                .map(key -> key.group(1))
                .toList();
    }

    /** The keys of all versions, followed by those of the delete markers with a minus. */
    private List<String> versions(String bucket) {
        String target = "/" + bucket + "?versions";
        return Stream.concat(
                        listed(target, "Version").stream(),
                        listed(target, "DeleteMarker").stream().map(key -> "-" + key))
                .toList();
    }

    private long bytes() {
        Bucket bucket = gateways.metadata.bucket("vault");
        Partition partition = bucket.partitions().getFirst();
        return gateways.metadata
                .ask(partition.group(), new GetUsage(MetadataService.ref(bucket, partition)))
                .bytes();
    }

    @Test
    void theVersionsOfAThiefGoWhenTheirLocksEnd() throws Exception {
        lock("index", "first", 1);
        lock("index", "second", 1);
        lock("block", "good", 1);
        long before = bytes();
        String then = moment();
        lock("block", "spoilt", 30);
        lock("junk", "x".repeat(1000), 30);
        veeam.ok("PUT", "/vault/unlocked", "x");
        veeam.ok("DELETE", "/vault/index", "");
        assertThat(values(
                        call(operator, "POST buckets/vault/rollback/plan {'to':'" + then + "'}"),
                        "removesLaterVersions"))
                .containsExactly("true");
        rollBack("vault", then);
        veeam.ok("PUT", "/vault/later", "");
        veeam.ok("PUT", "/vault/later", "");

        scanAfter(2);
        assertThat(versions("vault"))
                .containsExactly("block", "block", "block", "index", "index", "junk", "later", "later", "-junk");
        scanAfter(29);
        assertThat(versions("vault")).containsExactly("block", "block", "index", "index", "later", "later");
        assertThat(contents("vault")).containsExactly("block=good", "index=second", "later=");
        assertThat(bytes()).isEqualTo(before);
        assertThat(veeam.send("GET", "/vault?lifecycle", "").status()).isNotEqualTo(200);
        assertThat(alarms("BACKUP_TARGET_UNFIT")).noneMatch(alarm -> alarm.contains("lifecycle"));

        scanAfter(1);
        gateways.metadata.forgetCalls();
        scanAfter(1);
        assertThat(gateways.metadata.calls(ObjectQuery.ListVersions.class)).isEmpty();
        assertThat(gateways.metadata.calls(UploadQuery.ListUploads.class)).isEmpty();
    }

    @Test
    void aVersionStaysWhileItsLockIsRenewed() throws Exception {
        String then = moment();
        String id = lock("used", "x", 5);
        lock("unused", "x", 5);
        rollBack("vault", then);
        veeam.ok(
                "PUT",
                "/vault/used?retention&versionId=" + id,
                "<Retention><Mode>COMPLIANCE</Mode><RetainUntilDate>%s</RetainUntilDate></Retention>"
                        .formatted(inDays(50)));
        scanAfter(6);
        assertThat(versions("vault")).containsExactly("used", "-used");
    }

    @Test
    void theUploadsOfThePeriodAreAbortedInAnyTarget() throws Exception {
        Client restic = target("laptop", "restic");
        restic.ok("POST", "/laptop/earlier?uploads", "");
        String then = moment();
        restic.ok("POST", "/laptop/junk?uploads", "");
        rollBack("laptop", then);
        restic.ok("POST", "/laptop/later?uploads", "");
        scanAfter(0);
        assertThat(listed("/laptop?uploads", "Upload")).containsExactly("earlier", "later");
    }

    @Test
    void theRollbackRaisesTheAlarmAndTheRemovalsDoNot() throws Exception {
        String then = moment();
        IntStream.range(0, 30).forEach(i -> lock("junk" + i, "x", 40));
        assertThat(alarms("UNUSUAL_LOSSES")).isEmpty();
        rollBack("vault", then);
        assertThat(alarms("UNUSUAL_LOSSES")).singleElement().asString().contains("vault", "a rollback");
        call(operator, "POST buckets/vault/acknowledge");
        rollBack("vault", then);

        scanAfter(41);
        assertThat(versions("vault")).isEmpty();
        assertThat(alarms("UNUSUAL_LOSSES")).isEmpty();
    }

    @Test
    void theRemovalsRaiseTheAlarmIfTheRollbackHasNot() throws Exception {
        String then = moment();
        IntStream.range(0, 30).forEach(i -> lock("hidden" + i, "x", 40));
        IntStream.range(0, 30).forEach(i -> veeam.ok("DELETE", "/vault/hidden" + i, ""));
        rollBack("vault", then);

        scanAfter(41);
        assertThat(versions("vault")).isEmpty();
        assertThat(alarms("UNUSUAL_LOSSES")).singleElement().asString().contains("vault", "30 objects", "lifecycle");
    }

    @Test
    void undoingTheRollbackMakesItsVersionsOrdinaryAgain() throws Exception {
        String then = moment();
        lock("locked", "old", 5);
        lock("locked", "new", 5);
        veeam.ok("PUT", "/vault/unlocked", "old");
        veeam.ok("PUT", "/vault/unlocked", "new");
        String undo = rollBack("vault", then).path("undoTo").asString();
        scanAfter(0);
        assertThat(versions("vault")).containsExactly("locked", "locked", "-locked");

        rollBack("vault", undo);
        assertThat(contents("vault")).containsExactly("locked=new", "unlocked=new");
        veeam.ok("PUT", "/vault/locked", "next");
        veeam.ok("PUT", "/vault/unlocked", "next");
        scanAfter(6);
        assertThat(versions("vault")).containsExactly("locked", "locked", "locked", "unlocked", "unlocked", "unlocked");
    }

    @Test
    void theVersionsThatAnEarlierRollbackHasRestoredStay() throws Exception {
        String deleted = veeam.ok("PUT", "/vault/deleted", "old").headers().first("x-amz-version-id");
        veeam.ok("PUT", "/vault/deleted", "new");
        veeam.ok("PUT", "/vault/replaced", "good");
        String earlier = moment();
        String then = moment();
        veeam.ok("DELETE", "/vault/deleted?versionId=" + deleted, "");
        veeam.ok("PUT", "/vault/replaced", "spoilt");
        rollBack("vault", then);
        rollBack("vault", earlier);
        veeam.ok("PUT", "/vault/replaced", "next");
        scanAfter(0);
        assertThat(versions("vault")).containsExactly("deleted", "deleted", "replaced", "replaced", "replaced");
    }

    @Test
    void theVersionsThatALaterRollbackBringsBackGoAgain() throws Exception {
        String then = moment();
        veeam.ok("PUT", "/vault/junk", "x");
        rollBack("vault", then);
        String later = moment();
        scanAfter(0);
        scanAfter(1);
        JsonNode plan = call(operator, "POST buckets/vault/rollback/plan {'to':'" + later + "','prefix':'j'}");
        assertThat(values(plan, "changedSettings", "removesLaterVersions")).containsExactly("", "false");
        complete(operator, "POST buckets/vault/rollback {'to':'" + later + "','prefix':'j'}");
        assertThat(versions("vault")).containsExactly("junk", "-junk");
        scanAfter(0);
        assertThat(versions("vault")).isEmpty();
    }

    @Test
    void aVersionFromBeforeTheMomentStaysAlthoughItIsDatedAhead() throws Exception {
        replicateMarkerAhead("block", Duration.ofHours(1));
        String good = veeam.ok("PUT", "/vault/block", "good").headers().first("x-amz-version-id");
        String then = moment();
        gateways.pass(Duration.ofHours(2));
        veeam.ok("PUT", "/vault/block", "spoilt");
        rollBack("vault", then);
        scanAfter(2);
        assertThat(veeam.ok("GET", "/vault/block?versionId=" + good, "").text()).isEqualTo("good");
        assertThat(versions("vault")).containsExactly("block", "block", "-block");
    }

    private void replicateMarkerAhead(String key, Duration ahead) {
        call(operator, "DELETE buckets/vault/quota");
        moment();
        Bucket bucket = gateways.metadata.bucket("vault");
        Partition partition = bucket.partitions().getFirst();
        long millis = gateways.now() + ahead.toMillis();
        Provenance origin = Provenance.of(Provenance.Source.COFFER, "");
        ObjectVersion marker = new ObjectVersion(
                key,
                origin.id(millis * 1000),
                false,
                true,
                true,
                bucket.owner(),
                "",
                0,
                millis,
                0,
                null,
                ObjectAttributes.EMPTY,
                0,
                origin);
        gateways.metadata.execute(
                partition.group(),
                new ReplicaCommand.PutReplica(
                        MetadataService.ref(bucket, partition), marker, null, false, false, false));
    }

    @Test
    void anAdoptedVersionFromBeforeTheMomentStaysAlthoughItWasFoundLater() throws Exception {
        long old = gateways.now();
        String then = moment();
        adopt("block", old);
        adopt("junk", gateways.now());
        rollBack("vault", then);
        veeam.ok("PUT", "/vault/block", "next");
        veeam.ok("PUT", "/vault/junk", "next");
        scanAfter(2);
        assertThat(versions("vault")).containsExactly("block", "block", "junk", "-junk");
    }

    @Test
    void aVersionThatIsAdoptedAfterTheRollbackStays() throws Exception {
        String then = moment();
        long inPeriod = gateways.now();
        rollBack("vault", then);
        adopt("block", inPeriod);
        veeam.ok("PUT", "/vault/block", "next");
        scanAfter(2);
        assertThat(versions("vault")).containsExactly("block", "block");
    }

    @Test
    void aVersionThatHasArrivedAfterTheRollbackStaysWhenTheNextOneUncoversIt() throws Exception {
        String then = moment();
        long inPeriod = gateways.now();
        rollBack("vault", then);
        adopt("block", inPeriod);
        String later = moment();
        veeam.ok("DELETE", "/vault/block", "");
        rollBack("vault", later);
        assertThat(versions("vault")).containsExactly("block");
        veeam.ok("PUT", "/vault/block", "next");
        scanAfter(2);
        assertThat(versions("vault")).containsExactly("block", "block");
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "PUT", "DELETE"})
    void theCopyOfAnAdoptedVersionStaysAlthoughItHasANewDate(String laterAttack) throws Exception {
        long old = gateways.now();
        String then = moment();
        adopt("block", old);
        rollBack("vault", then);
        String later = moment();
        veeam.ok("PUT", "/vault/block", "spoilt");
        moment();
        complete(operator, "POST buckets/vault/rollback {'to':'" + later + "','newDates':true}");
        String restored = moment();
        if (!laterAttack.equals("none")) {
            veeam.ok(laterAttack, "/vault/block", laterAttack.equals("PUT") ? "spoilt again" : "");
            rollBack("vault", restored);
        }
        String copy = veeam.ok("GET", "/vault/block", "").headers().first("x-amz-version-id");
        veeam.ok("PUT", "/vault/block", "next");
        scanAfter(2);
        assertThat(veeam.ok("GET", "/vault/block?versionId=" + copy, "").text()).isEmpty();
        assertThat(versions("vault")).containsOnly("block").hasSize(laterAttack.equals("PUT") ? 4 : 3);
    }

    /** Stores an empty version of an old store, in an adoption that ends at once. */
    private void adopt(String key, long millis) throws Exception {
        call(operator, "DELETE buckets/vault/quota");
        moment();
        Subscriptions subscriptions = new Subscriptions(
                Wiring.find(gateways.gateway, BucketService.class),
                Wiring.find(gateways.gateway, BucketDocuments.class));
        Bucket bucket = subscriptions.change(
                gateways.metadata.bucket("vault"),
                _ -> List.of(new Subscription(SourceEntry.CONSUMER, ByteBuffer.allocate(0))));
        Partition partition = bucket.partitions().getFirst();
        Provenance origin = Provenance.of(Provenance.Source.ADOPTION, "old-" + key);
        ObjectVersion version = new ObjectVersion(
                key,
                origin.id(millis * 1000),
                false,
                true,
                false,
                bucket.owner(),
                "d41d8cd98f00b204e9800998ecf8427e",
                0,
                millis,
                0,
                null,
                ObjectAttributes.EMPTY,
                0,
                origin);
        gateways.metadata.execute(
                partition.group(),
                new ReplicaCommand.PutReplica(
                        MetadataService.ref(bucket, partition),
                        version,
                        new Payload.Inline(ByteBuffer.allocate(0)),
                        true,
                        false,
                        false));
        subscriptions.change(bucket, _ -> List.of());
        moment();
    }

    @Test
    void theRollbackNeedsThePermissionsForItsRemovals() {
        String plan = "POST buckets/vault/rollback/plan {'to':'" + moment() + "'}";
        Client ann = lab.newUser("ann");
        String allowed = "{'Effect':'Allow','Action':['s3:*','admin:RollBackBucket'],'Resource':'*'}";
        for (String action : List.of("s3:DeleteObjectVersion", "s3:AbortMultipartUpload")) {
            lab.permit("users/ann", allowed + ",{'Effect':'Deny','Action':'" + action + "','Resource':'*'}");
            assertThat(refused(ann, plan, "AccessDenied")).contains(action);
        }
        lab.permit("users/ann", allowed);
        call(ann, plan);
    }

    @Test
    void onlyTheRollbackOfAWholeTargetAbandonsAnything() throws Exception {
        lab.ok("PUT", "/data?versioning", VERSIONING);
        String then = moment();
        put("x", "a");
        lab.ok("POST", "/data/b?uploads", "");
        veeam.ok("PUT", "/vault/a", "x");
        rollBack("data", then);
        complete(operator, "POST buckets/vault/rollback {'to':'" + then + "','prefix':'a'}");
        scanAfter(1);
        assertThat(versions("data")).containsExactly("a", "-a");
        assertThat(listed("/data?uploads", "Upload")).containsExactly("b");
        assertThat(versions("vault")).containsExactly("a", "-a");

        rollBack("vault", then);
        call(operator, "DELETE backup-targets/vault");
        call(operator, "PUT backup-targets/vault {'program':'veeam'}");
        scanAfter(1);
        assertThat(versions("vault")).containsExactly("a", "-a");
    }
}

package io.coffer.gateway.feature.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.DeleteTarget;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.recovery.RollBackKeys;
import io.coffer.common.metadata.recovery.WindowCommand;
import io.coffer.gateway.MemoryGateways.Client;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.metaserver.memory.Interceptor;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

final class RollbacksTest extends RecoveryFixture {
    @Test
    void aPrefixIsRolledBackAcrossCutsAndThatIsUndone() throws Exception {
        put("old", "a", "p/1", "p/2", "p/3", "z");
        String then = moment();
        put("new", "a", "p/1", "p/4", "z");
        lab.ok("DELETE", "/data/p/3", "");
        gateways.metadata.splits().cut("data", "p/2");
        List<String> damaged = contents("data");
        JsonNode plan = call(lab, plan(then, "'prefix':'p/'"));
        assertThat(values(plan, "missing", "changed", "added", "restoredBytes")).containsExactly("1", "1", "1", "6");
        assertThat(plan.findValuesAsString("key")).containsExactly("p/1", "p/3", "p/4");
        JsonNode started = call(lab, rollback(then, "'prefix':'p/'"));
        gateways.metadata.intercept(
                Interceptor.before(_ -> gateways.metadata.splits().cut("data", "p/4"))
                        .onceAfter(1)
                        .when(call -> call.message() instanceof RollBackKeys));
        JsonNode status = work(started);
        assertThat(gateways.metadata.bucket("data").partitions()).hasSize(3);
        assertThat(values(status, "state", "changes")).containsExactly("done", "3");
        assertThat(contents("data")).containsExactly("a=new", "p/1=old", "p/2=old", "p/3=old", "z=new");
        complete(lab, rollback(status.path("undoTo").asString(), ""));
        assertThat(contents("data")).isEqualTo(damaged);
    }

    @Test
    void changesInPlaceAreNamedButNoStrongerLock() throws Exception {
        lab.ok(
                "PUT",
                "/data?versioning",
                "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>");
        lab.ok(
                "PUT",
                "/data?object-lock",
                "<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled></ObjectLockConfiguration>");
        lab.ok(
                "PUT",
                "/data?ownershipControls",
                "<OwnershipControls><Rule><ObjectOwnership>ObjectWriter</ObjectOwnership></Rule></OwnershipControls>");
        lab.ok("DELETE", "/data?publicAccessBlock", "");
        String tags = "<Tagging><TagSet><Tag><Key>class</Key><Value>public</Value></Tag></TagSet></Tagging>";
        String hold = "<LegalHold><Status>%s</Status></LegalHold>";
        String retention = "<Retention><Mode>GOVERNANCE</Mode><RetainUntilDate>%s</RetainUntilDate></Retention>";
        moment();
        put("old", "acl", "earlier", "held", "prolonged", "released", "replaced", "shortened", "tagged");
        lab.ok("PUT", "/data/earlier?tagging", tags);
        lab.ok("PUT", "/data/released?legal-hold", hold.formatted("ON"));
        lab.ok("PUT", "/data/prolonged?retention", retention.formatted(inDays(5)));
        lab.ok("PUT", "/data/shortened?retention", retention.formatted(inDays(5)));
        String then = moment();

        lab.ok("PUT", "/data/earlier?tagging", tags);
        lab.ok("PUT", "/data/held?legal-hold", hold.formatted("ON"));
        lab.ok("PUT", "/data/prolonged?retention", retention.formatted(inDays(6)));
        lab.ok("PUT", "/data/acl?acl", "", "x-amz-acl", "public-read");
        lab.ok("PUT", "/data/released?legal-hold", hold.formatted("OFF"));
        lab.ok(
                "PUT",
                "/data/shortened?retention",
                retention.formatted(inDays(4)),
                "x-amz-bypass-governance-retention",
                "true");
        lab.ok("PUT", "/data/tagged?tagging", tags);
        lab.ok("PUT", "/data/replaced?tagging", tags);
        put("new", "replaced");

        assertThat(values(call(lab, plan(then, "")), "changed", "altered", "restoredBytes"))
                .containsExactly("1", "5", "3");
        for (String members : List.of("'into':'copy'", "")) {
            JsonNode status = work(call(lab, rollback(then, members)));
            assertThat(values(status, "state", "failed", "altered")).containsExactly("done", "0", "5");
            assertThat(status.path("alteredKeys").valueStream().map(JsonNode::asString))
                    .containsExactly("acl", "released", "replaced", "shortened", "tagged");
        }
        assertThat(contents("data")).contains("replaced=old");

        String restored = moment();
        assertThat(values(call(lab, plan(restored, "")), "altered")).containsExactly("0");
    }

    @Test
    void oneKeyIsNoPrefix() throws Exception {
        put("old", "a", "ab");
        String then = moment();
        put("new", "a", "ab");
        complete(lab, rollback(then, "'key':'a'"));
        complete(lab, rollback(then, "'key':'a','into':'one'"));
        assertThat(contents("data")).containsExactly("a=old", "ab=new");
        assertThat(contents("one")).containsExactly("a=old");
    }

    @Test
    void anotherGatewayRepeatsAStepThatWasNotNotedAndReportsOvertakenKeys() throws Exception {
        put("old", "a", "b");
        String then = moment();
        put("new", "a", "b");
        JsonNode started = call(lab, rollback(then, ""));
        put("meanwhile", "b");
        gateways.metadata.intercept(Interceptor.failing(new IllegalStateException("killed"))
                .onceAfter(1)
                .when(call -> call.message() instanceof WindowCommand.NoteRollback));
        assertThatThrownBy(() -> work(started)).hasRootCauseMessage("killed");
        assertThat(values(work(started), "state", "overtaken", "overtakenKeys")).containsExactly("done", "1", "b");
        assertThat(contents("data")).containsExactly("a=old", "b=meanwhile");
    }

    @Test
    void aCancellationStopsAStepThatIsUnderWay() throws Exception {
        String then = moment();
        put("new", "a");
        JsonNode started = call(operator, rollback(then, ""));
        refused(lab, rollback(then, ""), "RollbackRunning");
        refused(lab, "DELETE buckets/data/rollback", "AccessDenied");
        gateways.metadata.intercept(Interceptor.before(_ -> call(operator, "DELETE buckets/data/rollback"))
                .when(call -> call.message() instanceof RollBackKeys));
        assertThat(values(work(started), "state")).containsExactly("cancelled");
        assertThat(contents("data")).containsExactly("a=new");
    }

    @Test
    void aStuckRollbackReleasesItsMomentButAViewKeepsItsOwn() throws Exception {
        put("old", "a");
        String then = moment();
        put("new", "a");
        call(lab, rollback(then, ""));
        passDays(6);
        assertThat(gateways.metadata.bucket("data").window().pinnedMicros()).isPositive();
        passDays(2);
        assertThat(gateways.metadata.bucket("data").window().pinnedMicros()).isZero();
        assertThat(values(call(lab, "GET buckets/data/rollback"), "state", "problem"))
                .containsExactly("failed", "It made no progress for 7 days.");
        call(lab, view("then", then).replace("}", ",'lifetime':'30d'}"));
        passDays(20);
        refused(lab, view("again", then), "OutsideWindow");
        complete(lab, rollback(then, ""));
        assertThat(contents("data")).containsExactly("a=old");
    }

    @Test
    void anUndeletionWaitsForTheEndOfTheDeletion() throws Exception {
        put("last", "a");
        call(operator, "DELETE buckets/data?force=true");
        JsonNode started = call(lab, "POST buckets/data/undelete");
        assertThat(values(work(started), "state", "problem"))
                .containsExactly("running", "The deletion of the bucket has not ended yet.");
        purge();
        assertThat(values(work(started), "state", "problem")).containsExactly("done", "");
        assertThat(contents("data")).containsExactly("a=last");
    }

    @Test
    void aDeletionDuringTheRollbackFailsIt() throws Exception {
        String then = moment();
        put("new", "a");
        JsonNode started = call(lab, rollback(then, ""));
        gateways.metadata.intercept(
                Interceptor.before(_ -> purge()).when(call -> call.message() instanceof RollBackKeys));
        assertThat(values(work(work(started)), "state")).containsExactly("failed");
    }

    @Test
    void laterLifecycleRulesAreDisabledWhereTheyCoverTheKeys() throws Exception {
        put("old", "p/1");
        String then = moment();
        String rule =
                "<Rule><ID>ID_</ID><Filter><Prefix>ID_</Prefix></Filter><Status>Enabled</Status><Expiration><Days>1</Days></Expiration></Rule>";
        lab.ok(
                "PUT",
                "/data?lifecycle",
                "<LifecycleConfiguration>" + rule.replace("ID_", "p") + rule.replace("ID_", "tmp")
                        + "</LifecycleConfiguration>");
        assertThat(values(call(lab, plan(moment(), "")), "changedSettings", "disabledRules"))
                .containsExactly("", "");
        assertThat(values(call(lab, plan(then, "'keepLifecycle':true")), "changedSettings", "disabledRules"))
                .containsExactly("lifecycle", "");
        assertThat(values(call(lab, plan(then, "")), "disabledRules")).containsExactly("p,tmp");
        complete(lab, rollback(then, "'prefix':'p/'"));
        moment();
        assertThat(lab.ok("GET", "/data?lifecycle", "").text())
                .containsSubsequence("<ID>p<", "Disabled", "<ID>tmp<", "Enabled");
    }

    @Test
    void aNewBucketGetsAllPagesWithTheirEncryption() throws Exception {
        IntStream.range(0, 270).forEach(i -> put("x".repeat(i), "k" + i));
        List.of("a", "z")
                .forEach(key -> lab.ok("PUT", "/data/" + key, "secret", "x-amz-server-side-encryption", "aws:kms"));
        List<String> before = contents("data");
        String then = moment();
        gateways.metadata.splits().cut("data", "k5");
        purge();
        assertThat(values(complete(lab, rollback(then, "'into':'copy'")), "changes", "undoTo"))
                .containsExactly("272", "");
        assertThat(contents("copy")).isEqualTo(before);
        assertThat(List.of("a", "z"))
                .map(key -> lab.ok("HEAD", "/copy/" + key, "").headers().first("x-amz-server-side-encryption"))
                .containsOnly("aws:kms");
    }

    @Test
    void copiesIntoANewBucketWaitForRoomBesideTheWritesOfClients() throws Exception {
        put("old", "a", "z");
        String then = moment();
        // One of the halves is in another group than the new bucket, which therefore cannot share its bytes.
        gateways.metadata.splits().cut("data", "m");
        NodeId node = new NodeId(new UUID(0, 1));
        Disk disk = new Disk(new DiskId(new UUID(0, 2)), node, "/a", Disk.State.HEALTHY, 10_000, 1_000);
        gateways.metadata.given().node(new Node(node, "s/r/h", ""));
        gateways.metadata.given().disk(disk);
        JsonNode started = call(lab, rollback(then, "'into':'copy'"));
        assertThatThrownBy(() -> work(started)).hasMessageContaining("waits for free space");

        gateways.metadata.given().disk(disk.withReport(Disk.State.HEALTHY, 10_000, 2_000));
        assertThat(values(work(started), "state", "changes")).containsExactly("done", "2");
        assertThat(contents("copy")).containsExactly("a=old", "z=old");
    }

    @Test
    void aUserNeedsTheAdminActionAndThePermissionsOfS3UntilTheEnd() throws Exception {
        String then = moment();
        put("new", "open/a");
        Client ann = lab.newUser("ann");
        setPolicy("{'Effect':'Allow','Principal':'*','Action':'*','Resource':'arn:aws:s3:::data'}");
        List.of(plan(then, ""), rollback(then, ""), view("then", then), "PUT buckets/data/window {'length':'off'}")
                .forEach(request -> refused(ann, request, "AccessDenied"));
        lab.ok("DELETE", "/data?policy", "");
        String allowed = "{'Effect':'Allow','Action':['s3:*','admin:RollBackBucket'],'Resource':'arn:aws:s3:::data*'}";
        for (String action : List.of("s3:ListBucket", "s3:GetObject", "s3:PutObject", "s3:DeleteObject")) {
            lab.permit(
                    "users/ann",
                    allowed + ",{'Effect':'Deny','Action':'" + action
                            + "','Resource':['arn:aws:s3:::data','arn:aws:s3:::data/secret/*']}");
            assertThat(refused(ann, plan(then, ""), "AccessDenied")).contains(action);
        }
        assertThat(refused(ann, rollback(then, "'into':'elsewhere'"), "AccessDenied"))
                .contains("s3:CreateBucket");
        JsonNode started = call(ann, rollback(then, "'prefix':'open/'"));
        lab.permit("users/ann", allowed.replace("s3:*", "s3:Get*"));
        assertThat(work(started).path("problem").asString()).startsWith("Not permitted");
        assertThat(contents("data")).containsExactly("open/a=new");
        lab.permit("users/ann", allowed);
        work(started);
        assertThat(contents("data")).isEmpty();
    }

    @Test
    void theAdministratorOfATenantLearnsNoKeys() throws Exception {
        call(operator, "POST tenants {'name':'campus'}");
        Client head = gateways.newAccount("office").newUser("head");
        List.of("lab", "office")
                .forEach(account -> call(operator, "PUT accounts/" + account + "/tenant {'tenant':'campus'}"));
        call(operator, "PUT accounts/office/users/head/operator {'role':'tenant-admin'}");
        put("new", "hidden");
        String then = moment();
        IntStream.range(10, 31).forEach(i -> gateways.metadata.splits().cut("data", "hidden" + i));
        put("new", "a-hidden", "z-hidden");
        JsonNode first = call(head, plan(then, ""));
        JsonNode second = call(head, plan(then, "'after':'" + first.path("next").asString() + "'"));
        assertThat(List.of(first, second)).allSatisfy(page -> {
            assertThat(values(page, "added")).containsExactly("1");
            assertThat(page.toString()).doesNotContain("hidden");
        });
        work(work(call(head, rollback(then, ""))));
        assertThat(contents("data")).containsExactly("hidden=new");
    }

    @Test
    void noPolicyQuotaOrSuspensionStopsAnOperator() throws Exception {
        put("old", "a");
        String then = moment();
        lab.ok("DELETE", "/data/a", "");
        call(operator, "PUT buckets/data/quota {'bytes':1}");
        setPolicy(
                "{'Effect':'Deny','Principal':'*','Action':'s3:*','Resource':['arn:aws:s3:::data','arn:aws:s3:::data/*']}");
        refused(lab, rollback(then, ""), "AccessDenied");
        lab.setEnabled(false);
        complete(operator, rollback(then, ""));
        assertThat(gateways.audited.toString()).contains("StartRollback", then);
        lab.setEnabled(true);
        lab.ok("DELETE", "/data?policy", "");
        assertThat(contents("data")).containsExactly("a=old");
    }

    @Test
    void aNewBucketDoesNotEscapeTheWriteOnlyMode() throws Exception {
        put("old", "a");
        call(operator, "PATCH buckets/data/profile {'switches':{'s3.access-mode':'write-only'}}");
        String request = rollback(moment(), "'into':'copy'");
        refused(lab, request, "AccessDenied");
        complete(operator, request);
        refused(lab, "PATCH buckets/copy/profile {'switches':{'s3.access-mode':'normal'}}", "ValidationError");
        assertThat(lab.send("GET", "/copy/a", "").status()).isEqualTo(403);
    }

    @Test
    void anUndeletionBringsBackTheWritesThatWereAcceptedDuringTheDeletion() throws Exception {
        put("first", "a", "z");
        gateways.metadata.splits().cut("data", "m");
        call(operator, "DELETE buckets/data?force=true");
        JsonNode started = call(lab, "POST buckets/data/undelete");
        moment();
        put("queued", "a");
        Bucket bucket = gateways.metadata.bucket("data");
        purge(bucket, bucket.partitions().getFirst());
        moment();
        put("late", "y", "z");
        purge();

        assertThat(values(work(started), "state")).containsExactly("done");
        assertThat(contents("data")).containsExactly("a=queued", "y=late", "z=late");
    }

    @Test
    void aRollbackThatCouldNotBeUndoneIsRefused() throws Exception {
        put("old", "a");
        String then = moment();
        call(lab, view("then", then).replace("}", ",'lifetime':'30d'}"));
        call(lab, "PUT buckets/data/window {'length':'off'}");
        passDays(15);
        put("new", "a");

        refused(lab, rollback(then, ""), "NoRecoveryWindow");

        complete(lab, rollback(then, "'into':'copy'"));
        call(lab, "PUT buckets/data/window {'length':'1d'}");
        complete(lab, rollback(then, ""));
        assertThat(contents("data")).containsExactly("a=old").isEqualTo(contents("copy"));
    }

    @Test
    void aNewBucketThatDidNotGetItsProfileIsRemoved() throws Exception {
        call(operator, "PATCH buckets/data/profile {'switches':{'s3.access-mode':'write-only'}}");
        String request = rollback(moment(), "'into':'copy'");
        gateways.metadata.intercept(Interceptor.failing(new RefusedException(Refusal.STALE_EPOCH))
                .times(1)
                .when(call -> call.message() instanceof BucketCommand.SetBucketDocument));

        refused(operator, request, "ServiceUnavailable");

        complete(operator, request);
    }

    @Test
    void aBucketCannotBeDeletedAgainBeforeItsObjectsAreBack() throws Exception {
        put("last", "a");
        purge();
        JsonNode started = call(operator, "POST buckets/data/undelete");

        assertThat(lab.send("DELETE", "/data", "").text()).contains("OperationAborted");
        refused(operator, "DELETE buckets/data?force=true", "OperationAborted");

        work(started);
        assertThat(contents("data")).containsExactly("a=last");
        call(operator, "DELETE buckets/data?force=true");
    }

    @Test
    void aRecentLifecycleRuleIsDisabledIfItHasDeletedSinceTheMoment() throws Exception {
        put("old", "a");
        lab.ok(
                "PUT",
                "/data?lifecycle",
                "<LifecycleConfiguration><Rule><ID>all</ID><Filter/><Status>Enabled</Status><Expiration><Days>1</Days></Expiration></Rule></LifecycleConfiguration>");
        passDays(2);
        String then = moment();
        Bucket bucket = gateways.metadata.bucket("data");
        Partition partition = bucket.partitions().getFirst();
        PartitionRef ref = MetadataService.ref(bucket, partition);
        VersionId id = gateways.metadata
                .ask(partition.group(), new ObjectQuery.GetObject(ref, "a", VersionSelector.LATEST, ByteSelection.NONE))
                .version()
                .version();
        gateways.metadata.execute(
                partition.group(),
                new ObjectCommand.DeleteObject(ref, DeleteTarget.newest("a", id), bucket.versioning(), bucket.owner()));

        assertThat(values(call(lab, plan(then, "")), "disabledRules")).containsExactly("all");
        assertThat(values(call(lab, plan(moment(), "")), "disabledRules")).containsExactly("");
        passDays(13);
        assertThat(values(call(lab, plan(then, "")), "disabledRules")).containsExactly("");
    }

    @Test
    void aForcedDeletionEndsARollbackThatHasBegunToWrite() throws Exception {
        put("old", "a");
        call(operator, rollback(moment(), ""));
        RollbackJob job = newJob();
        job.run();
        job.run();
        call(operator, "DELETE buckets/data?force=true");

        assertThat(values(call(operator, "GET buckets/data/rollback"), "state")).containsExactly("failed");
    }

    @Test
    void aNewBucketDoesNotEscapeTheAclsOfObjects() throws Exception {
        lab.ok("DELETE", "/data?ownershipControls", "");
        setPolicy(
                "{'Effect':'Deny','Principal':'*','Action':'s3:PutBucketOwnershipControls','Resource':'arn:aws:s3:::data'}");

        assertThat(refused(lab, rollback(moment(), "'into':'copy'"), "AccessDenied"))
                .contains("s3:PutBucketOwnershipControls");
    }
}

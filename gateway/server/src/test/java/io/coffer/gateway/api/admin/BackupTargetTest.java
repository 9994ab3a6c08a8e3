package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.lifecycle.LifecycleCodec;
import io.coffer.common.lifecycle.LifecycleFilter;
import io.coffer.common.lifecycle.LifecycleRule;
import io.coffer.common.lifecycle.LifecycleRules;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.recovery.WindowCommand;
import io.coffer.gateway.Wiring;
import io.coffer.gateway.access.key.KeyPurpose;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.metaserver.memory.Interceptor;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

final class BackupTargetTest extends TenantsFixture {
    private static final String RESTIC = "POST backup-targets {'bucket':'vault','program':'restic'";

    @Test
    void theAdministratorOfATenantSetsItUpForAnAccountAndEachStepIsAudited() {
        use(user("office", "head", "tenant-admin"));
        changesNothing(RESTIC + "}", 403, "its owner lacks s3:ListBucket");
        changesNothing(RESTIC + ",'account':'shop'}", 404, "NoSuchAccount");
        events.clear();
        Key key = keyOf(call(RESTIC + ",'account':'lab','quotaBytes':5000}"));
        assertThat(events)
                .map(AuditEvent::operation)
                .containsExactly(
                        "CreateBucket",
                        "SetRecoveryWindow",
                        "PatchBucketQuota",
                        "CreateAccessKey",
                        "SetUpBackupTarget");
        assertThat(events).allMatch(event -> event.who().principal().endsWith(":user/head"));
        assertThat(events.getFirst().details()).containsEntry("account", "lab");
        assertThat(events.toString()).doesNotContain(key.secret());
        assertThat(call("GET buckets/vault/window").get("lengthSeconds").asLong())
                .isEqualTo(14 * 86_400);
        assertThat(call("GET buckets/vault/quota").get("bytes").asLong()).isEqualTo(5000);
        assertThat(all("keys?account=lab", "reach")).containsExactly("restic");
    }

    @Test
    void aUserNeedsTheRightsOfEachStepAndBadInputChangesNothing() {
        Key ann = user("lab", "ann", "none");
        grant("lab", "ann", "{'Effect':'Allow','Action':'s3:*','Resource':'*'}");
        Key bob = user("lab", "bob", "none");
        grant("lab", "bob", "{'Effect':'Allow','NotAction':'s3:CreateBucket','Resource':'*'}");
        call("PATCH accounts/shop/profile {'switches':{'features.object-lock':'false'}}");
        changesNothing(
                "POST backup-targets {'bucket':'vault','program':'veeam','account':'shop'}", 501, "CreateBucket");
        changesNothing(RESTIC + ",'window':'91d'}", 400, "locks.longest-window");
        changesNothing(RESTIC + ",'window':'0s'}", 400, "'window' must be");
        changesNothing(RESTIC + ",'quotaBytes':0}", 400, "allows no backup");
        changesNothing("POST backup-targets {'bucket':'A_b','program':'restic'}", 400, "InvalidBucketName");
        changesNothing("POST backup-targets {'bucket':'pc','program':'restic'}", 400, "has 3 to 63 small letters");
        changesNothing("POST backup-targets {'bucket':'vault','program':'write'}", 400, "one of restic");
        call("PATCH accounts/shop/profile {'switches':{'naming.bucket':'b2style'}}");
        call("POST backup-targets {'bucket':'Capitals','program':'rclone','account':'shop'}");
        use(bob);
        changesNothing(RESTIC + "}", 403, "CreateBucket");
        use(ann);
        changesNothing(RESTIC + "}", 403, "admin:SetRecoveryWindow");
        changesNothing(RESTIC + ",'quotaBytes':1}", 403, "admin:SetBucketQuota");
        changesNothing(RESTIC + ",'account':'lab'}", 403, "only by an administrator");
        assertThat(call("GET backup-target-options").toString()).contains("\"longestSeconds\":0,\"quota\":false");
        assertThat(call("POST backup-targets {'bucket':'locked','program':'veeam'}")
                        .get("objectLock")
                        .asBoolean())
                .isTrue();

        use(ROOT_KEY);
        call("PATCH accounts/lab/profile {'switches':{'s3.recovery-window-days':'2','s3.lock-new-buckets':'true'}}");
        use(ann);
        assertThat(call(RESTIC + "}").toString()).contains("\"objectLock\":false,\"windowSeconds\":172800");
        assertThat(all("keys?account=lab&user=ann", "reach")).containsExactlyInAnyOrder("full", "veeam", "restic");
    }

    @Test
    void aFailedSetupMakesNoKeyAndItsRepetitionWeakensNothing() {
        use(key("'account':'lab'"));
        AtomicBoolean full = new AtomicBoolean(true);
        group.intercept(Interceptor.failing(new RefusedException(Refusal.NO_SPACE, "full"))
                .when(call -> full.get() && call.message() instanceof WindowCommand.SetWindow));
        assertThat(send(RESTIC + "}").text()).contains("InsufficientStorage", "So far, the bucket was created. No key");
        assertThat(all("keys?account=lab", "reach")).containsExactly("full");
        full.set(false);
        changesNothing(RESTIC + "}", 409, "BucketExists");
        call(RESTIC + ",'existing':true,'window':'2d','quotaBytes':5000}");

        call("PUT buckets/vault/window {'length':'off'}");
        call(RESTIC + ",'existing':true,'window':'1s','quotaBytes':5000}");
        assertThat(call("GET buckets/vault/window").get("nextLengthSeconds").asLong())
                .isEqualTo(2 * 86_400);
        changesNothing(RESTIC + ",'existing':true,'quotaBytes':9000}", 409, "another quota");
        changesNothing(
                "POST backup-targets {'bucket':'vault','program':'veeam','existing':true}", 409, "needs Object Lock");
        use(ROOT_KEY);
        refused(send(RESTIC + ",'existing':true}"), 409, "BucketAlreadyExists");
    }

    @Test
    void aTargetWhoseKeyWouldNotWorkIsRefused() {
        call("POST tenants/mall/disable");
        changesNothing(RESTIC + ",'account':'shop'}", 403, "its tenant is disabled");
        call("PATCH accounts/lab/profile {'switches':{'s3.access-mode':'write-only'}}");
        changesNothing(RESTIC + ",'account':'lab'}", 409, "s3.access-mode is write-only");
        assertThat(call("POST backup-targets {'bucket':'drop','program':'rclone','account':'lab','quotaBytes':5000}")
                        .get("warnings"))
                .map(JsonNode::asString)
                .containsExactly("The key cannot download the backups, because of the setting s3.access-mode.");
    }

    @Test
    void aMistypedNameOfAnExistingBucketIsPointedOut() {
        assertThat(call(RESTIC + ",'existing':true,'quotaBytes':5000}").get("warnings"))
                .map(JsonNode::asString)
                .singleElement()
                .asString()
                .startsWith("The bucket did not exist");
        assertThat(call(RESTIC + ",'existing':true,'quotaBytes':5000}").get("warnings"))
                .isEmpty();
    }

    @Test
    void aPublicBucketGetsNoKey() {
        call("PATCH accounts/lab/profile {'switches':{'delivery.policy':'public'}}");
        use(key("'account':'lab'"));
        assertThat(send(RESTIC + "}").text()).contains("the bucket is public", "No key was handed out");
        changesNothing(RESTIC + ",'existing':true}", 409, "the bucket is public");
        assertThat(all("keys?account=lab", "reach")).containsExactly("full");
    }

    @Test
    void aRepositoryIsNotPutUnderARuleThatExpiresItsFiles() throws Exception {
        call(RESTIC + "}");
        expire(new LifecycleRule.Expiration.LoneMarker(true));
        call(RESTIC + ",'existing':true}");
        expire(new LifecycleRule.Expiration.AfterDays(30));
        changesNothing(RESTIC + ",'existing':true}", 409, "lifecycle rule 'tidy'");
        changesNothing("POST backup-targets {'bucket':'vault','program':'proxmox','existing':true}", 409, "'tidy'");
        call("POST backup-targets {'bucket':'vault','program':'rclone','existing':true}");
    }

    private void expire(LifecycleRule.Expiration expiration) throws Exception {
        LifecycleRule rule =
                new LifecycleRule("tidy", true, false, LifecycleFilter.ALL, expiration, null, 0, false, List.of());
        Wiring.find(gateway, BucketService.class)
                .change(
                        metadata.bucket("vault", ""),
                        DocumentKind.LIFECYCLE,
                        _ -> LifecycleCodec.encode(new LifecycleRules(List.of(rule), false)));
    }

    @Test
    void theReachFollowsFromThePolicyAndBucketNamesStayText() {
        for (String name : List.of("*", "a?c", "${aws:username}", "a/b", "", "a,b")) {
            changesNothing(
                    "POST keys {'account':'lab','purpose':'read','buckets':['" + name + "']}",
                    400,
                    "not the name of a bucket");
        }
        for (String members : List.of(
                "'purpose':'read'",
                "'purpose':''",
                "'buckets':[]",
                "'bucket':'abc'",
                "'purpose':'read','buckets':'abc'",
                "'purpose':'read','buckets':['abc'],'policy':''")) {
            changesNothing("POST keys {'account':'lab'," + members + "}", 400, "InvalidArgument");
        }
        String change = "PATCH keys/" + key("'account':'lab'").id();
        for (KeyPurpose purpose : KeyPurpose.values()) {
            JsonNode key = call(change + " {'purpose':'" + purpose.text() + "','buckets':['mall:b','campus:a','a']}");
            assertThat(key.get("reach").asString()).isEqualTo(purpose.text());
            assertThat(key.get("buckets")).map(JsonNode::asString).containsExactly("a", "mall:b");
            String wider = key.get("policy").toString().replace(":::a", ":::a*");
            assertThat(call(change + " {'policy':" + wider + "}").toString())
                    .contains("\"reach\":\"custom\",\"buckets\":[]");
        }
        assertThat(call(change + " {'policy':''}").get("reach").asString()).isEqualTo("full");
        key("'account':'root','expires':'1d'");
        assertThat(all("keys?account=root", "reach")).containsExactlyInAnyOrder("operator", "full");
    }

    private void changesNothing(String request, int status, String part) {
        group.forgetCalls();
        FakeExchange exchange = send(request);
        assertThat(exchange.status()).as(exchange.text()).isEqualTo(status);
        assertThat(exchange.text()).contains(part);
        assertThat(group.commands()).as(request).isEmpty();
    }
}

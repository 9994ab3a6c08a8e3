package io.coffer.gateway.feature.replication;

import static io.coffer.gateway.MemoryGateways.policy;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Sites;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.ProtectionCommand;
import io.coffer.common.metadata.change.ChangeLogsReply;
import io.coffer.common.metadata.change.ChangeQuery;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.Lineage;
import io.coffer.common.metadata.identity.Role;
import io.coffer.common.metadata.identity.Session;
import io.coffer.common.metadata.identity.User;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.replica.RemoteBucket;
import io.coffer.common.metadata.replica.ReplicaCommand;
import io.coffer.common.metadata.replica.ReplicationRule;
import io.coffer.gateway.MemoryGateways;
import io.coffer.gateway.Wiring;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.identity.Sessions;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.switches.Choices;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.feature.replication.link.Comparison;
import io.coffer.gateway.feature.replication.link.Link;
import io.coffer.gateway.feature.replication.link.OwnSite;
import io.coffer.gateway.feature.replication.transfer.Pace;
import io.coffer.gateway.store.change.Turn;
import io.coffer.gateway.store.residency.Allowance;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A rule from {@code source} to {@code copy} in a whole gateway, while rights come and go. */
class ReplicationRightsTest {
    private static final String RULE =
            "<ReplicationConfiguration><Role>r</Role><Rule><Status>Enabled</Status><Prefix></Prefix>"
                    + "<Destination><Bucket>arn:aws:s3:::copy</Bucket></Destination></Rule></ReplicationConfiguration>";

    @AutoClose
    final MemoryGateways store = new MemoryGateways();

    private final MemoryGateways.Client owner = store.newAccount("owner");
    private final Replications replications = Wiring.find(store.gateway, Replications.class);
    private int written;

    @BeforeEach
    void createBuckets() {
        for (String bucket : List.of("/source", "/copy")) {
            owner.ok("PUT", bucket, "");
            owner.ok(
                    "PUT",
                    bucket + "?versioning",
                    "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>");
        }
    }

    /** Stores a customer's rule as release 0.3.0 did. */
    private void storeWithoutAuthor(ReplicationRule rule) throws Exception {
        replications.set(store.metadata.bucket("source"), new RemoteBucket("", "copy"), List.of(rule), null);
    }

    private MemoryGateways.Client ruleOf(String user) {
        MemoryGateways.Client author = owner.newUser(user);
        author.ok("PUT", "/source?replication", RULE);
        return author;
    }

    private void deny(String bucket, String action, String keys, String more) {
        owner.ok(
                "PUT",
                "/" + bucket + "?policy",
                policy("{'Effect':'Deny','Action':'%s','Resource':'arn:aws:s3:::%s/%s',%s}"
                        .formatted(action, bucket, keys, more)));
    }

    private void takeTurn() throws Exception {
        takeTurn((bucket, destination) -> Link.to(replications.site(), bucket, destination));
    }

    private void takeTurn(ReplicationTurn.Links links) throws Exception {
        store.pass(Duration.ofMinutes(1));
        OwnSite site = replications.site();
        replications
                .consumers(links)
                .takeTurn(new Turn(
                        site.metadata(),
                        GroupId.ONLY_BUCKETS,
                        store.metadata.bucket("source").id(),
                        "replication:copy",
                        1,
                        () -> true));
    }

    private DestinationStatus status() throws Exception {
        return replications.status(store.metadata.bucket("source")).getFirst();
    }

    private List<String> copies() throws RequestException {
        return replications.site().objects().versions().list(store.metadata.bucket("copy"), "", "", 0, 100).stream()
                .map(ObjectVersion::key)
                .toList();
    }

    private void write() {
        owner.ok("PUT", "/source/" + ++written, "x");
    }

    private void assertWaits(String reason) throws Exception {
        takeTurn();
        assertThat(copies()).hasSize(written - 1);
        assertThat(status().failure()).startsWith("Not permitted: ").contains(reason);
        assertThat(status().waiting()).isPositive();
    }

    private void assertArrives() throws Exception {
        takeTurn();
        assertThat(copies()).hasSize(written);
        assertThat(status().failure()).isEmpty();
        assertThat(status().isCurrent()).isTrue();
    }

    @Test
    void aRuleWaitsWhileItMayNotLeaveTheSitesOfItsBucket() throws Exception {
        ruleOf("ann");
        write();
        ProtectionScheme one = new ProtectionScheme.Replicated(1);
        store.metadata.execute(new ProtectionCommand.CreatePolicy(
                new ProtectionPolicy("home", one, one, 0, null, Sites.parse("bonn"))));
        OwnSite site = replications.site();
        Bucket source = store.metadata.bucket("source");
        site.subscriptions().buckets().convert(source, "home");
        assertWaits("residency allow copy --bucket source");

        Allowance allowance = Allowance.of(Sites.parse("bonn"), source, new RemoteBucket("", "copy"));
        site.residency().allow(allowance);
        assertArrives();

        site.residency().revoke(List.of(allowance));
        owner.ok("DELETE", "/source/1", "");
        takeTurn();
        assertThat(status().failure()).contains("may not leave the sites");
        assertThat(status().waiting()).isPositive();
        owner.manage("POST", "buckets/source/replication/verify", Map.of());
    }

    @Test
    void theHealthLearnsOfASingleVersionThatIsRefused() throws Exception {
        ruleOf("ann");
        write();
        ReplicationTurn.Links refusing = (_, _) -> (Link)
                Proxy.newProxyInstance(Link.class.getClassLoader(), new Class<?>[] {Link.class}, (_, method, _) -> {
                    if (method.getName().equals("send")) {
                        throw new IOException("the copy would be unencrypted");
                    }
                    return new Link.Facts(0);
                });
        takeTurn(refusing);

        Bucket source = store.metadata.bucket("source");
        ChangeLogsReply.Consumer consumer = replications
                .site()
                .metadata()
                .query(GroupId.ONLY_BUCKETS, new ChangeQuery.GetChangeLog(source.id()))
                .logs()
                .getFirst()
                .consumers()
                .getFirst();
        assertThat(consumer.cursor().failure()).isEmpty();
        assertThat(replications.consumers(refusing).failure(GroupId.ONLY_BUCKETS, source.id(), consumer))
                .contains("unencrypted");
    }

    @Test
    void aRuleWaitsForItsAuthorOrForAnotherOne() throws Exception {
        ruleOf("ann");
        write();
        owner.manage("POST", "accounts/-/users/ann/disable", Map.of());
        assertWaits("the author is disabled");
        owner.manage("POST", "accounts/-/users/ann/enable", Map.of());
        assertArrives();

        write();
        owner.permit("users/ann", "{'Effect':'Allow','Action':'s3:*','Resource':'arn:aws:s3:::source/*'}");
        assertWaits("user/ann no longer has the permission s3:PutObject in the bucket copy");

        owner.manage("DELETE", "accounts/-/users/ann?force=true", Map.of());
        owner.newUser("ann");
        owner.manage("POST", "buckets/source/replication/resync", Map.of());
        assertWaits("the author no longer exists");
        assertThat(owner.admin("POST", "/v1/buckets/source/replication/verify").text())
                .contains("the author no longer exists");
        ruleOf("bob");
        assertArrives();
    }

    @Test
    void aRuleObeysBothPoliciesTheAccessModeAndASuspension() throws Exception {
        ruleOf("ann");
        write();
        deny("source", "s3:GetObjectVersionForReplication", "*", "'Principal':'*'");
        assertWaits("statement 1 of the policy of the bucket source denies");
        owner.ok("DELETE", "/source?policy", "");
        deny("copy", "s3:ReplicateObject", "*", "'Principal':'*','Condition':{'StringEquals':{'aws:username':'ann'}}");
        assertWaits("of the bucket copy denies s3:ReplicateObject");
        owner.ok("DELETE", "/copy?policy", "");
        store.set("source", Switch.ACCESS_MODE, Choices.AccessMode.WRITE_ONLY);
        assertWaits("write-only");
        store.set("source", Switch.ACCESS_MODE, Choices.AccessMode.NORMAL);
        owner.setEnabled(false);
        assertWaits("suspended");
        owner.setEnabled(true);
        assertArrives();
    }

    @Test
    void deniedKeysAndTagsWaitWhileTheOthersGoOn() throws Exception {
        ruleOf("ann");
        deny(
                "source",
                "s3:GetObject",
                "*",
                "'Principal':'*','Condition':{'StringNotEquals':{'s3:ExistingObjectTag/t':'open'}}");
        deny("copy", "s3:PutObject", "private/*", "'Principal':'*'");
        owner.ok("PUT", "/source/untagged", "x");
        owner.ok("PUT", "/source/private/a", "x", "x-amz-tagging", "t=open");
        owner.ok("PUT", "/source/open", "x", "x-amz-tagging", "t=open");
        takeTurn();
        assertThat(copies()).containsExactly("open");
        assertThat(status().failure()).isEmpty();
        assertThat(status().failed())
                .hasSize(2)
                .allSatisfy(one ->
                        assertThat(one.cause()).startsWith("Not permitted: ").doesNotContain(one.key()));

        owner.ok("DELETE", "/source?policy", "");
        owner.ok("DELETE", "/copy?policy", "");
        written = 3;
        assertArrives();
    }

    @Test
    void aRuleOfAnEarlierVersionStopsOnlyForADenialOfEveryAuthor() throws Exception {
        storeWithoutAuthor(ReplicationRule.ofAll("all", ""));
        assertThat(status().destination().author()).isEmpty();
        for (String others : List.of(
                "'Principal':'*','Condition':{'Bool':{'aws:SecureTransport':'false'}}",
                "'Principal':'*','Condition':{'NotIpAddress':{'aws:SourceIp':'10.0.0.0/8'}}",
                "'Principal':'*','Condition':{'Null':{'s3:x-amz-server-side-encryption':'true'}}",
                "'Principal':'*','Condition':{'StringNotEquals':{'aws:username':'ann'}}",
                "'NotPrincipal':{'AWS':'arn:aws:iam::" + owner.account.id() + ":user/owner'}")) {
            deny("copy", "s3:PutObject", "*", others);
            write();
            assertArrives();
        }
        write();
        deny("copy", "s3:PutObject", "*", "'Principal':'*'");
        assertWaits("denies s3:PutObject");
        owner.ok("DELETE", "/copy?policy", "");
        store.set("source", Switch.ACCESS_MODE, Choices.AccessMode.WRITE_ONLY);
        assertWaits("write-only");

        replications.set(
                store.metadata.bucket("source"),
                new RemoteBucket("", "copy"),
                List.of(ReplicationRule.ofAll("copy", "")),
                null);
        assertArrives();
    }

    @Test
    void aCustomersRuleWithTheNameOfItsDestinationIsNotTakenForAnOperators() throws Exception {
        owner.ok("PUT", "/source?replication", RULE.replace("<Rule>", "<Rule><ID>copy</ID>"));
        write();
        store.set("source", Switch.ACCESS_MODE, Choices.AccessMode.WRITE_ONLY);
        assertWaits("write-only");
    }

    @Test
    void anOperatorsRuleThatACustomerSendsBackBecomesTheCustomers() throws Exception {
        replications.set(
                store.metadata.bucket("source"),
                new RemoteBucket("", "copy"),
                List.of(ReplicationRule.ofAll("copy", "reports/")),
                null);
        String rule = owner.ok("GET", "/source?replication", "").text();
        owner.ok("PUT", "/source?replication", rule);
        owner.ok("PUT", "/source/reports/1", "x");
        store.set("source", Switch.ACCESS_MODE, Choices.AccessMode.WRITE_ONLY);
        takeTurn();
        assertThat(copies()).isEmpty();
    }

    @Test
    void aVersionUnderAKeyWaitsWhileItsAuthorMayNotDecrypt() throws Exception {
        String criteria = "<SourceSelectionCriteria><SseKmsEncryptedObjects><Status>Enabled</Status>"
                + "</SseKmsEncryptedObjects></SourceSelectionCriteria>";
        owner.newUser("ann")
                .ok("PUT", "/source?replication", RULE.replace("<Destination>", criteria + "<Destination>"));
        String everything = "{'Effect':'Allow','Action':'s3:*','Resource':'*'}";
        owner.permit("users/ann", everything + ",{'Effect':'Deny','Action':'kms:Decrypt','Resource':'*'}");
        owner.ok("PUT", "/source/" + ++written, "x", "x-amz-server-side-encryption", "aws:kms");
        takeTurn();
        assertThat(copies()).isEmpty();
        assertThat(status().failed()).singleElement().asString().contains("denies kms:Decrypt");

        owner.permit("users/ann", everything);
        assertArrives();
    }

    @Test
    void aTransferEndsWhenOnlyItsKeyIsDenied() throws Exception {
        ruleOf("ann");
        write();
        // The transfer lasts until the turn has renewed its link twice after the denial.
        CountDownLatch overlooked = new CountDownLatch(2);
        AtomicBoolean denied = new AtomicBoolean();
        takeTurn((bucket, destination) -> {
            Link real = Link.to(replications.site(), bucket, destination);
            if (denied.get()) {
                overlooked.countDown();
            }
            return new Link() {
                @Override
                public Facts check() throws IOException, RequestException {
                    return real.check();
                }

                @Override
                public List<ReplicaCommand.VersionReceipt> send(ObjectVersion version, Pace pace)
                        throws IOException, RequestException {
                    deny("copy", "s3:PutObject", version.key(), "'Principal':'*'");
                    denied.set(true);
                    try {
                        overlooked.await();
                    } catch (InterruptedException e) {
                        throw new InterruptedIOException();
                    }
                    return real.send(version, pace);
                }

                @Override
                public void compare(Comparison comparison) throws IOException, RequestException {
                    real.compare(comparison);
                }
            };
        });
        assertThat(copies()).isEmpty();

        owner.ok("DELETE", "/copy?policy", "");
        assertArrives();
    }

    @Test
    void theRuleOfARoleOutlastsItsSessionButNotItsPolicy() throws Exception {
        String trust =
                policy("{'Effect':'Allow','Action':'sts:AssumeRole','Principal':{'AWS':'" + owner.account.id() + "'}}");
        owner.manage("POST", "accounts/-/roles", Map.of("name", "copier", "trustPolicy", trust));
        owner.permit(
                "roles/copier",
                "{'Effect':'Allow','Action':'s3:*','Resource':'*','Condition':{'StringEquals':{'jwt:sub':'ann','aws:PrincipalTag/team':'a'}}}");
        Identities identities = store.gateway.identities();
        Sessions.Issued issued = identities
                .sessions()
                .ofRole(
                        identities.entities().require(Role.class, owner.account.id(), "copier"),
                        new Lineage(
                                owner.account.id(),
                                identities
                                        .entities()
                                        .create(
                                                Caller.GATEWAY,
                                                new User(identities
                                                        .entities()
                                                        .newInfo(EntityKind.USER, owner.account.id(), "ann")))
                                        .id(),
                                0,
                                "",
                                0),
                        new Session.Terms("s", "", List.of(), Map.of("team", "a"), Map.of("jwt:sub", List.of("ann"))),
                        Duration.ofMinutes(15));
        store.withKey(
                        owner.account,
                        issued.session().accessKey(),
                        issued.session().secret())
                .ok("PUT", "/source?replication", RULE, "x-amz-security-token", issued.token());
        store.pass(Duration.ofDays(1));
        owner.manage("POST", "accounts/-/roles/copier/revoke-sessions", Map.of());
        write();
        assertArrives();

        write();
        owner.permit(
                "roles/copier",
                "{'Effect':'Allow','Action':'s3:*','Resource':'*','Condition':{'StringEquals':{'jwt:sub':'bob'}}}");
        assertWaits("role/copier no longer has the permission");
    }
}

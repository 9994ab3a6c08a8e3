package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.gateway.access.auth.RequestSigner;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.store.remote.Remote;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MetadataCall;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A route that replaces a document refuses a write that rests on an outdated read. */
final class AdminRevisionsTest extends TenantsFixture {
    private static final String POLICY = READ.replace("{'Effect'", "{'Sid':'%s','Effect'");

    /** The routes that replace something and take no revision, as patterns, with the reasons. */
    private static final Map<String, String> WITHOUT_REVISION = Map.of(
            "Attach\\w+Policy|AddUserToGroup|EnableSearchIndex|LocateDisk|KeepBucketWhole",
            "they add one thing, and have no document",
            "MoveAccount|PutAccountOwnership|PutSharedName|PutSharedAddress|PutEventLimit|SetRebalance|SetDiskClass|PutDeliveryPolicy|AcceptBackupTarget",
            "they set one value, which the caller has chosen",
            "Put(Root)?Password|ChangeOwnPassword|PutDomainCertificate",
            "they set a secret, which nobody can read",
            "Patch\\w+(Quota|RateLimit)|ChangeSafeguards",
            "they change only the given members",
            "Put\\w+(Quota|RateLimit|Profile)",
            "a client that has read the values changes them with PATCH",
            "CreateTier|StartAdoption|StartPair",
            "they refuse to replace anything");

    /**
     * @param read the request that shows the revision
     * @param pointer the place of the revision in its answer
     * @param write the request that replaces the document, with a placeholder for one of three values
     */
    private record Document(String read, String pointer, String write, List<String> values) {
        Document(String read, String pointer, String write) {
            this(read, pointer, write, List.of("one", "two", "three"));
        }

        String writing(int value) {
            return write.formatted(values.get(value));
        }
    }

    @Test
    void everyRouteThatReplacesSomethingTakesARevisionOrHasAReason() {
        List<String> others = service.routes().stream()
                .filter(route -> List.of("PUT", "PATCH").contains(route.method()) && !route.takesRevision())
                .map(Route::name)
                .toList();
        assertThat(others).allMatch(name -> WITHOUT_REVISION.keySet().stream().anyMatch(name::matches));
        assertThat(WITHOUT_REVISION.keySet())
                .allMatch(pattern -> others.stream().anyMatch(name -> name.matches(pattern)), "is still needed");
        refused(send("PATCH accounts/lab/quota {'bytes':1}", Revisions.NONE), 400, "InvalidArgument");
    }

    @Test
    void policies() {
        call("POST accounts/lab/policies {'name':'p','document':" + READ + "}");
        call("POST accounts/lab/users {'name':'x'}");
        call("POST accounts/lab/groups {'name':'x'}");
        call("POST accounts/lab/roles {'name':'x','trustPolicy':" + TRUST + "}");
        check(at("accounts/lab/policies/p", "{'document':" + POLICY + "}"));
        for (String kind : List.of("users", "groups", "roles")) {
            String path = "accounts/lab/" + kind + "/x/inline-policies/i";
            Document inline = at(path, "{'document':" + POLICY + "}");
            checkNew(inline);
            assertStale(send("DELETE " + path, "outdated"));
            done(send("DELETE " + path, revisionOf(inline)));
        }
        String trust = TRUST.replace("{'Effect'", "{'Sid':'%s','Effect'");
        check(new Document(
                "GET accounts/lab/roles/x",
                "/revision",
                "PUT accounts/lab/roles/x/trust-policy {'trustPolicy':" + trust + "}"));
        String key = "keys/" + key("'account':'lab'").id();
        checkNew(new Document("GET " + key, "/revision", "PATCH " + key + " {'policy':" + POLICY + "}"));
    }

    @Test
    void settingsOfTheClusterAndOfTenants() {
        checkNew(at("branding", "{'name':'%s'}"));
        checkNew(at("tenants/mall/branding", "{'name':'%s'}"));
        checkNew(new Document(
                "GET tenants/mall/branding",
                "/hostsRevision",
                "PUT tenants/mall/branding/hosts {'hosts':'%s.example.com'}"));
        checkNew(new Document(
                "GET prices",
                "/items/0/revision",
                "PUT prices/2099-01 {'currency':'EUR','storage':'%s'}",
                List.of("1", "2", "3")));
        checkNew(at("profiles/ours", "{'switches':{'headers.server':'%s'}}"));
        for (String owner : List.of("", "accounts/lab/")) {
            checkNew(new Document(
                    "GET " + owner + "event-targets",
                    "/items/0/revision",
                    "PUT " + owner + "event-targets/hook {'url':'https://%s.example.test/'}"));
        }
    }

    @Test
    void theBlockOfAnAccount() {
        String path = "accounts/lab/public-access-block";
        Document block = new Document(
                "GET " + path,
                "/revision",
                "PUT " + path + " {'%s':true}",
                List.of("blockPublicAcls", "ignorePublicAcls", "blockPublicPolicy"));
        checkNew(block);

        // The flag of the refused operator must not bind the tenant's administrator.
        use(user("lab", "boss", "tenant-admin"));
        assertSaved(send(block.writing(0), revisionOf(block)));
        assertStale(send(block.writing(0), "outdated"));

        use(ROOT_KEY);
        assertStale(send("DELETE " + path, "outdated"));
        done(send("DELETE " + path, revisionOf(block)));
        assertThat(revisionOf(block)).isEqualTo(Revisions.NONE);
    }

    @Test
    void theBackupSchedule() {
        Node writer = new Node(
                new NodeId(UUID.randomUUID()), Node.Role.METASERVER, "m", "s/r/h", "h:1", "h:2", Node.State.UP, false);
        group.given().node(writer);
        group.given().group(new MetadataGroup(GroupId.SYSTEM, List.of(writer.id())));
        checkNew(at("backup/schedule", "{'location':'/%s','every':'1h','last':3}"));
        assertStale(send("POST backup {'location':'/other','every':'1h','last':3}", Revisions.NONE));
        refused(send("GET backup"), 404, "NoSuchBackup");
    }

    @Test
    void remotesAndReplication() throws Exception {
        remotes.put(remotes.sealed(
                new Remote("west", "https://s3.west.test", "eu-1", false, "", List.of("*"), 0, "KEY", ""), "s"));
        assertStale(send("PUT remotes/west {'accounts':'lab'}", Revisions.NONE));
        // A change of some members must not write the others back.
        FakeExchange overtaken = overtaken(
                "PUT remotes/west {'accounts':'lab'}", "", () -> call("PUT remotes/west {'bytesPerSecond':100000}"));
        refused(overtaken, 409, "Conflict");
        assertThat(call("GET remotes").at("/items/0/bytesPerSecond").asLong()).isEqualTo(100_000);

        checkNew(new Document(
                "GET remote-buckets",
                "/items/0/revision",
                "PUT remotes/west/buckets/copy {'accounts':'%s'}",
                List.of("lab", "office", "shop")));
        for (String name : List.of("source", "copy")) {
            replications
                    .site()
                    .subscriptions()
                    .buckets()
                    .set(group.given().bucket(name, ROOT), new BucketSetting.Versions(Versioning.ENABLED));
        }
        checkNew(new Document(
                "GET buckets/source/replication",
                "/items/0/revision",
                "PUT buckets/source/replication {'destination':'copy','prefix':'%s'}"));
    }

    @Test
    void aRecoveryWindow() {
        group.given().bucket("records", ROOT);
        String path = "buckets/records/window";
        check(new Document("GET " + path, "/revision", "PUT " + path + " {'length':'%s'}", List.of("1d", "2d", "3d")));
    }

    @Test
    void theDefaultProtection() {
        NodeId node = new NodeId(new UUID(0, 1));
        Disk disk = new Disk(new DiskId(new UUID(1, 1)), node, "/d", Disk.State.HEALTHY, 1L << 40, 1L << 40);
        group.given().map(ClusterMap.of(1, List.of(new Node(node, "s/r/1", "x:1")), List.of(disk), List.of()));
        call("POST protection/policies {'name':'mine','large':'replica-1'}");
        assertStale(overtaken(
                "PUT protection/default {'policy':'replica-1'}",
                Revisions.NONE,
                () -> assertSaved(send("PUT protection/default {'policy':'mine'}", Revisions.NONE))));
        assertThat(call("GET protection/default").path("policy").asString()).isEqualTo("mine");
    }

    @Test
    void aSingleValueCanBeSetOnlyWhereThereIsNone() {
        call("POST accounts/lab/users {'name':'x'}");
        for (String write : List.of(
                "PUT accounts/lab/users/x/boundary/AmazonS3FullAccess",
                "PUT accounts/lab/users/x/operator {'role':'TENANT_ADMIN'}",
                "PATCH accounts/lab/profile {'switches':{'features.website':'false'}}")) {
            assertStale(overtaken(write, Revisions.NONE, () -> assertSaved(send(write, Revisions.NONE))));
        }
    }

    @Test
    void anAnswerCanBeSentBackAsItIs() {
        call("PUT branding {'name':'Earlier'}");
        String earlier = call("GET branding").toString();
        call("PUT branding {'name':'Later'}");
        call("PUT branding " + earlier);
        assertThat(call("GET branding")).hasToString(earlier);
    }

    private static Document at(String path, String body) {
        return new Document("GET " + path, "/revision", "PUT " + path + " " + body);
    }

    private void checkNew(Document document) {
        assertSaved(send(document.writing(1), Revisions.NONE));
        check(document);
    }

    /** Two writers have the same revision, and the one whose command arrives second is refused. */
    private void check(Document document) {
        checkOneAfterAnother(document);
        String seen = revisionOf(document);
        List<String> theirs = new ArrayList<>();
        assertStale(overtaken(document.writing(1), seen, () -> {
            assertSaved(send(document.writing(0), seen));
            theirs.add(revisionOf(document));
        }));
        assertThat(theirs).as(document.write()).containsExactly(revisionOf(document));
    }

    private void checkOneAfterAnother(Document document) {
        call(document.writing(0));
        String seen = revisionOf(document);
        call(document.writing(1));
        String present = revisionOf(document);
        assertStale(send(document.writing(2), seen));
        assertStale(send(document.writing(2), Revisions.NONE));
        assertThat(revisionOf(document)).as(document.write()).isEqualTo(present);
        assertSaved(send(document.writing(2), present));
        assertThat(revisionOf(document)).as(document.write()).isNotIn(seen, present);
    }

    private FakeExchange overtaken(String write, String revision, Runnable colleague) {
        group.intercept(Interceptor.before(_ -> colleague.run()).times(1).when(MetadataCall::isCommand));
        FakeExchange answer = revision.isEmpty() ? send(write) : send(write, revision);
        group.intercept(Interceptor.NONE);
        return answer;
    }

    private String revisionOf(Document document) {
        return call(document.read()).at(document.pointer()).stringValue();
    }

    private void assertStale(FakeExchange answer) {
        refused(answer, 412, "PreconditionFailed");
    }

    private static void assertSaved(FakeExchange answer) {
        assertThat(answer.status()).as(answer.text()).isIn(200, 204);
    }

    private FakeExchange send(String request, String revision) {
        String[] parts = request.split(" ", 3);
        String target = "/v1/" + parts[1];
        Headers given = Headers.of("Host", "localhost:9001", ExpectedRevision.HEADER, revision);
        try {
            Headers signed = new RequestSigner(accessKey, Secret.of(secretKey), "us-east-1", "coffer-admin")
                    .sign(Request.parse(parts[0], target, given, null), RequestSigner.UNSIGNED_PAYLOAD, now)
                    .headers();
            String body = parts.length > 2 ? parts[2].replace('\'', '"') : "";
            FakeExchange exchange = new FakeExchange(parts[0], target, signed, body.getBytes(StandardCharsets.UTF_8));
            service.handle(exchange);
            return exchange;
        } catch (RequestException e) {
            throw new AssertionError(e);
        }
    }
}

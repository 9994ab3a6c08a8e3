package io.coffer.gateway.api.minio;

import static io.coffer.gateway.api.minio.MinioFixture.OTHER;
import static io.coffer.gateway.api.minio.MinioFixture.ROOT;
import static io.coffer.gateway.api.minio.MinioFixture.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.common.metadata.identity.User;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.quota.QuotaCommand;
import io.coffer.common.metadata.quota.QuotaHolder;
import io.coffer.common.metadata.quota.QuotaLimits;
import io.coffer.common.metadata.quota.QuotaLimits.Authority;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.identity.Entities;
import io.coffer.gateway.api.minio.MinioFixture.Client;
import io.coffer.metaserver.memory.Interceptor;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

final class MinioQuotaTest {
    private static final String GET = "GET get-bucket-quota?bucket=photos";
    private static final String SET = "PUT set-bucket-quota?bucket=photos";
    private static final String CLEAR = "{'quota':0,'size':0,'rate':0,'requests':0}";
    private static final long NONE = QuotaLimits.UNLIMITED;

    @AutoClose
    private final MinioFixture store = new MinioFixture();

    @Test
    void theSizeIsSetShownAndCleared() throws Exception {
        QuotaHolder bucket = photos(OTHER);
        store.other.call(SET, CLEAR).ok();
        store.other
                .call(SET, "{'quota':5000000000,'size':0,'quotatype':'hard'}")
                .ok();
        assertThat(store.other.call(GET).json())
                .isEqualTo(json("{'quota':5000000000,'size':5000000000,'quotatype':'hard'}"));
        store.other.call(SET, "{'quota':1,'size':7}").ok();
        assertThat(limits(bucket).stored()).isEqualTo(stored(7, NONE));
        store.other.call(SET, CLEAR).ok();
        assertThat(store.other.call(GET).json()).isEqualTo(json("{'quota':0,'size':0}"));
        assertThat(store.quotas.find(bucket)).isEmpty();
    }

    @Test
    void theOtherLimitsStay() throws Exception {
        QuotaHolder bucket = photos(OTHER);
        store.quotas.set(bucket, new QuotaLimits(new Quantity(1, 20), NONE, 80, Authority.ACCOUNT));
        store.other.call(SET, "{'size':7}").ok();
        assertThat(limits(bucket)).isEqualTo(new QuotaLimits(stored(7, 20), NONE, 80, Authority.ACCOUNT));
        store.other.call(SET, CLEAR).ok();
        assertThat(limits(bucket)).isEqualTo(new QuotaLimits(stored(NONE, 20), NONE, 80, Authority.ACCOUNT));
        assertThat(store.other.call(GET).json()).isEqualTo(json("{'quota':0,'size':0}"));
    }

    @Test
    void onlyAFullOperatorChangesAnOperatorsQuota() throws Exception {
        QuotaHolder bucket = photos(ROOT);
        store.root.call(SET, "{'size':7}").ok();
        List<Client> lesser = List.of(
                store.root.addUser("ann", "consoleAdmin"), withRole(store.root, ROOT, "olga", OperatorRole.OPERATIONS));
        for (Client client : lesser) {
            client.call(SET, "{'size':8}").denied();
            client.call(SET, CLEAR).denied();
        }
        assertThat(limits(bucket)).isEqualTo(new QuotaLimits(stored(7, NONE), NONE, 0, Authority.OPERATOR));
        store.root.call(SET, CLEAR).ok();
    }

    @Test
    void aTenantsAdministratorStandsBetweenTheAccountAndTheOperator() throws Exception {
        store.identities.tenants().create("mall", "");
        store.identities.tenants().move(OTHER.id(), "mall");
        QuotaHolder bucket = photos(OTHER);
        Client admin = withRole(store.other, OTHER, "tina", OperatorRole.TENANT_ADMIN);
        admin.call(SET, "{'size':7}").ok();
        assertThat(limits(bucket).setBy()).isEqualTo(Authority.TENANT);
        store.other.call(SET, CLEAR).denied();
        store.quotas.set(bucket, new QuotaLimits(new Quantity(5, NONE), NONE, 0, Authority.OPERATOR));
        admin.call(SET, CLEAR).denied();
    }

    @Test
    void aStatementThatNamesBucketsAllowsOnlyThose() {
        photos(OTHER);
        store.metadata.given().bucket("videos", OTHER.id());
        String policy = "{'Version':'2012-10-17','Statement':[{'Effect':'Allow','Action':'admin:*BucketQuota'%s}]}";
        store.other
                .call("PUT add-canned-policy?name=one", policy.formatted(",'Resource':'arn:aws:s3:::videos'"))
                .ok();
        store.other.call("PUT add-canned-policy?name=all", policy.formatted("")).ok();
        Client ann = store.other.addUser("ann", "one");

        ann.call("PUT set-bucket-quota?bucket=videos", "{'size':7}").ok();
        ann.call(SET, "{'size':7}").denied();
        ann.call("GET get-bucket-quota?bucket=videos").ok();
        ann.call(GET).denied();
        store.other.addUser("bob", "all").call(SET, "{'size':7}").ok();
        store.other.addUser("eve", "consoleAdmin").call(SET, "{'size':8}").ok();
    }

    @Test
    void evenAnOperatorFindsOnlyTheBucketsOfItsAccount() {
        photos(OTHER);
        String missing = store.root.call("GET get-bucket-quota?bucket=missing").refused(404, "NoSuchBucket");
        assertThat(store.root.call(GET).refused(404, "NoSuchBucket")).isEqualTo(missing);
        store.root.call(SET, "{'size':7}").refused(404, "NoSuchBucket");
        store.root.call("GET get-bucket-quota").refused(404, "NoSuchBucket");
    }

    @Test
    void aBadQuotaChangesNothing() throws Exception {
        QuotaHolder bucket = photos(ROOT);
        store.root.call(SET, "{'size':7}").ok();
        for (String body :
                List.of("", "{'size':-1}", "{'size':'1'}", "{'quota':1.5}", "{'size':9223372036854775808}")) {
            store.root.call(SET, body).refused(400, "XMinioAdminConfigBadJSON");
        }
        store.root.call(SET, "{'quota':1,'quotatype':'fifo'}").refused(400, "XMinioAdminInvalidArgument");
        store.root.call(SET, "{'rate':1}").refused(501, "NotImplemented");
        assertThat(limits(bucket).stored().bytes()).isEqualTo(7);
    }

    @Test
    void aConcurrentChangeOfAnotherLimitStays() throws Exception {
        QuotaHolder bucket = photos(OTHER);
        store.other.call(SET, "{'size':1}").ok();
        QuotaLimits other = new QuotaLimits(new Quantity(1, 20), NONE, 0, Authority.ACCOUNT);
        store.metadata.intercept(
                Interceptor.before(_ -> store.metadata.execute(new QuotaCommand.SetQuota(bucket, other)))
                        .times(1)
                        .when(call -> call.message() instanceof QuotaCommand.SetQuota));

        store.other.call(SET, "{'size':7}").ok();

        assertThat(limits(bucket).stored()).isEqualTo(stored(7, 20));
    }

    @Test
    void dataUsageCountsTheBucketsOfTheAccount() {
        fillBuckets();

        JsonNode usage = store.other.call("GET datausageinfo").json();

        assertThat(usage.get("bucketsUsageInfo"))
                .isEqualTo(json("{'photos':{'size':90,'objectsCount':1,'versionsCount':1,'deleteMarkersCount':0}}"));
        assertThat(usage.toString()).contains("\"bucketsCount\":1", "\"objectsTotalSize\":90");
    }

    @Test
    void accountInfoShowsBucketsSizesAndQuotasAsFarAsPoliciesAllow() throws Exception {
        fillBuckets();
        store.other.call(SET, "{'size':700}").ok();
        Client ann = store.other.addUser("ann", "readwrite");

        assertThat(bucketsOf(store.other))
                .contains("'size':90,'objects':1", "'quota':{'quota':700,'size':700,'quotatype':'hard'}")
                .doesNotContain("foreign");
        assertThat(ann.call("GET accountinfo").json().get("AccountName").asString())
                .isEqualTo("ann");
        assertThat(bucketsOf(ann))
                .contains("'read':true,'write':true", "'size':90")
                .doesNotContain("quota");
        assertThat(bucketsOf(store.other.addUser("bob", "writeonly")))
                .contains("photos", "'read':false,'write':true")
                .doesNotContain("size");
        assertThat(bucketsOf(store.other.addUser("eve"))).isEqualTo("[]");
        store.client("").call("GET accountinfo").denied();

        store.resources.policyOf(
                "photos",
                json("{'Statement':[{'Effect':'Deny','Principal':'*','Action':'s3:ListBucket','Resource':'arn:aws:s3:::photos'}]}")
                        .toString());
        assertThat(bucketsOf(ann)).doesNotContain("size");
    }

    private static String bucketsOf(Client client) {
        return client.call("GET accountinfo").json().get("Buckets").toString().replace('"', '\'');
    }

    private void fillBuckets() {
        store.metadata.given().object(store.metadata.given().bucket("photos", OTHER.id()), "k", 90);
        store.metadata.given().object(store.metadata.given().bucket("foreign", ROOT.id()), "k", 5);
    }

    private QuotaHolder photos(Account owner) {
        return new QuotaHolder.OfBucket(
                store.metadata.given().bucket("photos", owner.id()).id());
    }

    /** The limits as they are stored, with the automatic one on entries. */
    private static Quantity stored(long bytes, long objects) {
        return new Quantity(bytes, objects, QuotaLimits.AUTOMATIC_WITH_FLOOR);
    }

    private QuotaLimits limits(QuotaHolder bucket) throws Exception {
        return store.quotas.find(bucket).orElseThrow().quota().limits();
    }

    private Client withRole(Client root, Account account, String name, OperatorRole role) throws Exception {
        Client client = root.addUser(name, "consoleAdmin");
        Entities entities = store.identities.entities();
        entities.change(
                Caller.GATEWAY, entities.require(User.class, account.id(), name), user -> user.withOperator(role));
        return client;
    }
}

package io.coffer.it.split;

import static io.coffer.it.store.S3Assertions.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.it.OwnStore;
import io.coffer.it.store.RawRequest;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.s3.model.Bucket;
import tools.jackson.databind.JsonNode;

/** The switch {@code naming.unique}. */
@OwnStore
@Tag(Suite.FEATURES)
@Tag(Suite.CI)
class TenantNamesIT extends NamesFixture {
    private static final String AT_CAMPUS = "campus.tenants.test";

    private Store lab;
    private Store office;
    private Store shop;

    @Override
    Map<String, String> switches() {
        return Map.of("naming.unique", "tenant", "s3.sigv2", "true");
    }

    @BeforeAll
    void makeTenants() {
        admin("POST", "tenants", "{'name':'campus'}");
        admin("POST", "tenants", "{'name':'mall'}");
        lab = account("lab", "campus");
        office = account("office", "campus");
        shop = account("shop", "mall");
    }

    /** Gives each tenant a bucket of this name, with an object {@code k} that says whose it is. */
    private void inBoth(String bucket) {
        done(put(lab, "/" + bucket, ""));
        done(put(shop, "/" + bucket, ""));
        done(put(lab, "/" + bucket + "/k", "of lab"));
        done(put(shop, "/" + bucket + "/k", "of shop"));
    }

    private void open(String bucket, String actions) {
        done(put(
                lab,
                "/" + bucket + "?policy",
                policy("{'Effect':'Allow','Principal':'*','Action':'%s','Resource':'arn:aws:s3:::%s/*'}"
                        .formatted(actions, bucket))));
    }

    private static RawRequest atCampus(Store client, String method, String target) {
        return client.request(method, target).header("Host", AT_CAMPUS);
    }

    @Test
    void theHostOrElseTheKeySaysWhoseBucketIsMeant() {
        inBoth("photos");
        assertThat(get(lab, "/photos/k").text()).isEqualTo("of lab");
        assertThat(get(shop, "/photos/k").text()).isEqualTo("of shop");
        assertThat(get(formerly(shop), "/photos/k").text())
                .as("whatever the switch says later")
                .isEqualTo("of shop");
        assertRefused(409, "BucketAlreadyExists", put(office, "/photos", ""));
        assertRefused(403, "AccessDenied", get(office, "/photos/k"));
        assertRefused(404, "NoSuchBucket", get(switched, "/photos/k"));
        assertRefused(403, "AccessDenied", atCampus(shop, "GET", "/photos/k").send());
        assertRefused(403, "AccessDenied", atCampus(shop, "PUT", "/another").send());

        open("photos", "s3:GetObject");
        assertThat(atCampus(shop, "GET", "/photos/k").send().text()).isEqualTo("of lab");
        assertThat(shop.request("GET", "/k")
                        .header("Host", "photos." + AT_CAMPUS)
                        .anonymous()
                        .send()
                        .text())
                .isEqualTo("of lab");
        assertRefused(
                403,
                "AccessDenied",
                shop.request("GET", "/k")
                        .header("Host", "photos.mall.tenants.test")
                        .anonymous()
                        .send());
        assertRefused(
                404,
                "NoSuchBucket",
                shop.request("GET", "/photos/k").anonymous().send());
        Awaitility.await()
                .untilAsserted(() -> assertThat(audited)
                        .extracting(AuditEvent::target)
                        .contains("/campus:photos", "/mall:photos", "/campus:photos/k", "/mall:photos/k"));

        done(copy(shop, "photos/k", "/photos/own"));
        done(copy(shop, "campus:photos/k", "/photos/theirs"));
        assertThat(get(shop, "/photos/own").text()).isEqualTo("of shop");
        assertThat(get(shop, "/photos/theirs").text()).isEqualTo("of lab");
        done(copy(shop, "campus:photos/k", "/photos/k"));
    }

    @Test
    void whatWasMeantForOnesOwnBucketDoesNotHoldForThatOfAnotherTenant() throws GeneralSecurityException {
        inBoth("shared");
        open("shared", "s3:*");
        Store own = user("shop", "own", "{'Effect':'Allow','Action':'s3:*','Resource':'arn:aws:s3:::shared/*'}");
        Store guest =
                user("shop", "guest", "{'Effect':'Allow','Action':'s3:*','Resource':'arn:aws:s3:::campus:shared/*'}");
        assertThat(get(own, "/shared/k").text()).isEqualTo("of shop");
        assertRefused(403, "AccessDenied", atCampus(own, "GET", "/shared/k").send());
        assertThat(atCampus(guest, "GET", "/shared/k").send().text()).isEqualTo("of lab");
        assertRefused(403, "AccessDenied", get(guest, "/shared/k"));
        assertThat(explain("own", "shared/k")).isEqualTo("ALLOWED");
        assertThat(explain("own", "campus:shared/k")).isEqualTo("IMPLICIT_DENY");
        assertThat(explain("guest", "campus:shared/k")).isEqualTo("ALLOWED");

        done(shop.form("shared", "form").send());
        assertRefused(
                403,
                "AccessDenied",
                shop.form("shared", "form").request().header("Host", AT_CAMPUS).send());
        assertThat(signedByVersion2(shop.request("GET", "/shared/k"), "/shared/k")
                        .text())
                .isEqualTo("of shop");
        assertRefused(403, "AccessDenied", signedByVersion2(atCampus(shop, "GET", "/shared/k"), "/shared/k"));
    }

    private String explain(String user, String resource) {
        return admin(
                        "POST",
                        "explain",
                        "{'account':'shop','user':'%s','action':'s3:GetObject','resource':'%s'}"
                                .formatted(user, resource))
                .get("decision")
                .asString();
    }

    private RawResponse signedByVersion2(RawRequest get, String path) throws GeneralSecurityException {
        String date = DateTimeFormatter.RFC_1123_DATE_TIME.format(ZonedDateTime.now(ZoneOffset.UTC));
        Mac mac = Mac.getInstance("HmacSHA1");
        mac.init(new SecretKeySpec(shop.secretKey().getBytes(StandardCharsets.UTF_8), "HmacSHA1"));
        byte[] signature = mac.doFinal(("GET\n\n\n" + date + "\n" + path).getBytes(StandardCharsets.UTF_8));
        return get.anonymous()
                .header("Date", date)
                .header(
                        "Authorization",
                        "AWS " + shop.accessKey() + ":" + Base64.getEncoder().encodeToString(signature))
                .send();
    }

    @Test
    void eachBucketHasItsOwnRulesForBrowsers() {
        inBoth("site");
        done(lab.request("PUT", "/site?cors")
                .document(
                        "<CORSConfiguration><CORSRule><AllowedOrigin>*</AllowedOrigin><AllowedMethod>GET</AllowedMethod></CORSRule></CORSConfiguration>")
                .send());
        String allowed = "Access-Control-Allow-Origin";
        assertThat(lab.request("GET", "/site/k")
                        .header("Origin", "http://a.test")
                        .send()
                        .header(allowed))
                .isEqualTo("*");
        assertThat(shop.request("GET", "/site/k")
                        .header("Origin", "http://a.test")
                        .send()
                        .header(allowed))
                .isNull();
        assertThat(preflight(AT_CAMPUS).header(allowed)).isEqualTo("*");
        assertRefused(403, "AccessForbidden", preflight("mall.tenants.test"));
    }

    private RawResponse preflight(String host) {
        return lab.request("OPTIONS", "/site/k")
                .anonymous()
                .header("Host", host)
                .header("Origin", "http://a.test")
                .header("Access-Control-Request-Method", "GET")
                .send();
    }

    @Test
    void aTenantsWebsiteHostShowsOnlyWhatIsItsOwn() {
        inBoth("pages");
        done(put(formerly(lab), "/old-pages", ""));
        done(put(lab, "/old-pages/k", "from before"));
        for (String bucket : List.of("pages", "old-pages")) {
            open(bucket, "s3:GetObject");
            done(lab.request("PUT", "/" + bucket + "?website")
                    .document(
                            "<WebsiteConfiguration><IndexDocument><Suffix>k</Suffix></IndexDocument></WebsiteConfiguration>")
                    .send());
        }
        assertThat(visit("pages.campus").text()).isEqualTo("of lab");
        assertThat(visit("old-pages.campus").text()).isEqualTo("from before");
        assertThat(visit("pages.mall").text()).contains("NoSuchWebsiteConfiguration");
        assertThat(visit("old-pages.mall").text()).contains("NoSuchBucket");
    }

    private RawResponse visit(String host) {
        return lab.request("GET", "/")
                .anonymous()
                .header("Host", host + ".sites.test")
                .send();
    }

    @Test
    void aNameIsTheClustersOrTheTenantsButNeverBoth() {
        done(put(formerly(lab), "/earlier", ""));
        done(put(lab, "/earlier", ""));
        assertRefused(409, "BucketAlreadyExists", put(formerly(shop), "/earlier", ""));
        assertRefused(409, "BucketAlreadyExists", put(shop, "/earlier", ""));
        assertRefused(403, "AccessDenied", get(shop, "/earlier"));

        inBoth("later");
        assertRefused(409, "BucketAlreadyExists", put(switched, "/later", ""));
        done(put(formerly(shop), "/later", ""));
        assertThat(listed("buckets?prefix=later", "name")).containsExactly("campus:later", "mall:later");
    }

    @Test
    void operatorsNameTheTenantAndItsAdministratorsNeedNot() {
        inBoth("ops");
        inBoth("ops-2");
        assertThat(listed("usage?prefix=ops", "bucket"))
                .containsExactly("campus:ops", "mall:ops", "campus:ops-2", "mall:ops-2");
        assertThat(shop.s3().listBucketsPaginator(list -> list.prefix("ops").maxBuckets(1)).buckets().stream()
                        .map(Bucket::name))
                .containsExactly("ops", "ops-2");
        JsonNode verified = admin("POST", "verify", "{'bucket':'Mall:ops'}");
        assertThat(verified.at("/counts/versions").asInt())
                .as(verified.toString())
                .isEqualTo(1);
        assertThat(switched.admin("DELETE", "/v1/buckets/ops?force=true").send().status())
                .isEqualTo(404);
        assertThat(admin("DELETE", "buckets/campus%3Aops?force=true", "")
                        .get("bucket")
                        .asString())
                .isEqualTo("campus:ops");
        assertThat(get(shop, "/ops/k").text()).isEqualTo("of shop");

        Store keeper = user("shop", "keeper", "{'Effect':'Allow','Action':'s3:ListBucket','Resource':'*'}");
        admin("PUT", "accounts/shop/users/keeper/operator", "{'role':'tenant-admin'}");
        assertThat(keeper.admin("DELETE", "/v1/buckets/campus%3Aops-2?force=true")
                        .send()
                        .status())
                .isEqualTo(404);
        assertThat(done(keeper.admin("DELETE", "/v1/buckets/ops-2?force=true").send())
                        .text())
                .contains("mall:ops-2");
        assertThat(get(lab, "/ops-2/k").text()).isEqualTo("of lab");
    }

    @Test
    void anAccountLeavesItsTenantOnlyWithoutBucketsThatAreNamedThere() {
        Store mover = account("mover", "campus");
        done(put(formerly(mover), "/luggage", ""));
        done(put(mover, "/rooted", ""));
        RawResponse refused = switched.admin("PUT", "/v1/accounts/mover/tenant")
                .body("{\"tenant\":\"mall\"}")
                .send();
        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.text()).contains("campus:rooted");

        done(mover.request("DELETE", "/rooted").send());
        admin("PUT", "accounts/mover/tenant", "{'tenant':'mall'}");
        done(get(mover, "/luggage"));
    }
}

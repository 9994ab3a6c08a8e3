package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.gateway.access.settings.Holder;
import io.coffer.gateway.access.settings.ProfileChanges;
import io.coffer.gateway.access.settings.Profiles;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.switches.Choices;
import io.coffer.gateway.core.switches.Choices.Checksums;
import io.coffer.gateway.core.switches.Layer;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.BucketDocuments;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Profiles are changed through the admin interface of one gateway, and another gateway follows. */
final class ProfileRoutesTest extends TenantsFixture {
    private final Profiles other = new Profiles(
            metadata,
            new BucketDocuments(metadata, new BucketCache(metadata, clock)),
            sealer.sealer(),
            Layer.EMPTY,
            clock);

    private Checksums checksumsOfLab() throws RequestException {
        AccountId lab = idOf("lab");
        now += 1000;
        return other.ofAccount(lab).get(Switch.CHECKSUMS);
    }

    private String refusal(String request, int status, String code) {
        FakeExchange exchange = send(request);
        refused(exchange, status, code);
        return exchange.text();
    }

    @Test
    void anotherGatewayFollowsEveryLevelAndTheMoveOfAnAccount() throws Exception {
        assertThat(checksumsOfLab()).isEqualTo(Checksums.VERIFY);
        call("PUT profile {'switches':{'s3.checksums':'ignore'}}");
        assertThat(checksumsOfLab()).isEqualTo(Checksums.IGNORE);
        call("PUT tenants/campus/profile {'profile':'qencode'}");
        assertThat(checksumsOfLab()).isEqualTo(Checksums.REJECT);
        call("PUT accounts/lab/tenant {'tenant':'mall'}");
        assertThat(checksumsOfLab()).isEqualTo(Checksums.IGNORE);
        call("PATCH accounts/lab/profile {'switches':{'s3.checksums':'verify'}}");
        assertThat(checksumsOfLab()).isEqualTo(Checksums.VERIFY);
        call("PATCH accounts/lab/profile {'unset':'checksums'}");
        assertThat(checksumsOfLab()).isEqualTo(Checksums.IGNORE);
    }

    @Test
    void switchesAreResolvedOnceAndThenOneQuestionASecondIsAsked() throws Exception {
        group.given().bucket("lab-data", idOf("lab"));
        call("PUT tenants/campus/profile {'profile':'nhn'}");
        call("PUT buckets/lab-data/profile {'switches':{'naming.key':'strict'}}");
        Bucket bucket = group.bucket("lab-data");
        Switches first = other.ofBucket(bucket);
        assertThat(first.get(Switch.MICROSECONDS)).isTrue();
        assertThat(first.get(Switch.KEY_NAMING)).isEqualTo(Choices.KeyNaming.STRICT);

        group.forgetCalls();
        for (int i = 0; i < 100; i++) {
            now += 100;
            assertThat(other.ofBucket(bucket)).isSameAs(first);
        }
        assertThat(group.calls()).hasSize(10);
    }

    @Test
    void aChangeThatWasNeverAnnouncedArrivesAllTheSame() throws Exception {
        call("PUT accounts/office/profile {'profile':'nhn'}");
        assertThat(checksumsOfLab()).isEqualTo(Checksums.VERIFY);
        group.execute(new ClusterCommand.SetDocument(
                "account-switches/" + idOf("lab").value(), 0, StandardCharsets.UTF_8.encode("s3.checksums=reject\n")));
        now += 60_000;
        assertThat(checksumsOfLab()).isEqualTo(Checksums.REJECT);
    }

    @Test
    void aLowerLevelCannotLoosenAGuardAndIsToldWhoHoldsIt() {
        group.given().bucket("lab-data", idOf("lab"));
        call("PUT tenants/campus/profile {'profile':'backup'}");
        assertThat(refusal("PATCH buckets/lab-data/profile {'switches':{'transport':'both'}}", 400, "ValidationError"))
                .contains("s3.transport is https-only, set by the tenant's profile backup@1");
        assertThat(refusal(
                        "PATCH buckets/lab-data/profile {'switches':{'features.append':'on'}}", 400, "ValidationError"))
                .contains("the lowest level that can set it is the account");
        assertThat(call("GET buckets/lab-data/profile").get("switches")).isEmpty();

        assertThat(call("PUT accounts/lab/profile {'profile':'nhn'}")
                        .get("notes")
                        .toString())
                .contains("s3.sigv2 is false, set by the tenant's profile backup@1, so it cannot be true here")
                .contains("only at a higher level: s3.region");
    }

    @Test
    void aChangeThatShutsClientsOutSaysSoOnce() {
        String change = "PATCH profile {'profile':'nhn'}";

        assertThat(call(change).get("notes").toString()).contains("Plain HTTP is refused", "KR1");
        assertThat(call(change).get("notes")).isEmpty();
    }

    @Test
    void aProfileThatOpensBucketsSaysSo() {
        assertThat(call("PUT accounts/lab/profile {'profile':'qencode'}")
                        .get("notes")
                        .toString())
                .contains("Everybody can now get", "full access");
    }

    @Test
    void levelsFollowTheNewestVersionOfAProfileUnlessTheyNameOne() throws Exception {
        assertThat(call("PUT profiles/ours {'from':'qencode','switches':{'checksums':'ignore'}}")
                        .get("version")
                        .asInt())
                .isOne();
        call("PUT accounts/lab/profile {'profile':'ours'}");
        call("PUT accounts/shop/profile {'profile':'ours@1'}");
        assertThat(checksumsOfLab()).isEqualTo(Checksums.IGNORE);
        assertThat(other.ofAccount(idOf("lab")).get(Switch.TAGGING)).isFalse();

        for (int twice = 0; twice < 2; twice++) {
            assertThat(call("PUT profiles/ours {'switches':{'checksums':'reject'}}")
                            .get("version")
                            .asInt())
                    .isEqualTo(2);
        }
        assertThat(checksumsOfLab()).isEqualTo(Checksums.REJECT);
        assertThat(other.ofAccount(idOf("shop")).get(Switch.CHECKSUMS)).isEqualTo(Checksums.IGNORE);

        call("DELETE profiles/ours");
        assertThat(call("GET profiles").findValuesAsString("name")).doesNotContain("ours");
        assertThat(checksumsOfLab()).isEqualTo(Checksums.REJECT);
        assertThat(refusal("PUT accounts/office/profile {'profile':'ours'}", 400, "ValidationError"))
                .contains("retired");
    }

    @Test
    void unknownAndBuiltInNamesAreRefused() {
        assertThat(refusal("PUT profile {'profile':'qencod'}", 404, "NoSuchEntity"))
                .contains("the nearest known is qencode");
        refusal("PUT profile {'profile':'nhn@2'}", 404, "NoSuchEntity");
        assertThat(refusal("PUT profiles/nhn {}", 400, "ValidationError")).contains("built in");
        assertThat(group.document("cluster-switches")).isEmpty();
    }

    @Test
    void aNewTenantOfAnOldNameBeginsWithoutSwitches() {
        call("POST tenants {'name':'brief'}");
        call("PUT tenants/brief/profile {'profile':'qencode'}");
        call("DELETE tenants/brief");
        now++;
        call("POST tenants {'name':'brief'}");
        assertThat(call("GET tenants/brief/profile").get("profile").asString()).isEmpty();
    }

    @Test
    void theOwnershipOfAnAccountIsOneSettingUnderBothRoutes() {
        call("PUT accounts/lab/ownership {'ownership':'ObjectWriter'}");
        assertThat(call("GET accounts/lab/profile").at("/switches/s3.ownership").asString())
                .isEqualTo("ObjectWriter");
        call("PATCH accounts/lab/profile {'switches':{'s3.ownership':'BucketOwnerPreferred'}}");
        assertThat(call("GET accounts/lab/ownership").get("ownership").asString())
                .isEqualTo("BucketOwnerPreferred");
        call("PUT accounts/lab/profile {}");
        assertThat(call("GET accounts/lab/ownership").get("ownership").asString())
                .isEqualTo("default");
    }

    @Test
    void theConfigurationHasTheLastWordForTheCluster() throws Exception {
        Profiles configured = new Profiles(
                metadata,
                new BucketDocuments(metadata, new BucketCache(metadata, clock)),
                sealer.sealer(),
                Layer.ofLines("s3.checksums=ignore"),
                clock);
        ProfileChanges changes =
                new ProfileChanges(metadata, configured, new BucketService(metadata, new BucketCache(metadata, clock)));
        assertThatThrownBy(
                        () -> changes.change(Holder.CLUSTER, layer -> layer.with(Switch.CHECKSUMS, Checksums.REJECT)))
                .hasMessageContaining("this server's configuration");
        Switches switches = changes.change(Holder.CLUSTER, layer -> layer.withProfile("qencode"))
                .switches();
        assertThat(switches.get(Switch.CHECKSUMS)).isEqualTo(Checksums.IGNORE);
        assertThat(switches.get(Switch.TAGGING)).isFalse();
    }

    @Test
    void aChangeOfABucketThatComesInBetweenIsNotLost() throws Exception {
        group.given().bucket("lab-data", idOf("lab"));
        ProfileChanges changes =
                new ProfileChanges(metadata, other, new BucketService(metadata, new BucketCache(metadata, clock)));
        AtomicBoolean first = new AtomicBoolean(true);
        Switches switches = changes.changeBucket(group.bucket("lab-data"), layer -> {
            if (first.getAndSet(false)) {
                call("PATCH buckets/lab-data/profile {'switches':{'access-mode':'write-only'}}");
            }
            return layer.with(Switch.SOSAPI, true);
        });
        assertThat(switches.get(Switch.SOSAPI)).isTrue();
        assertThat(switches.get(Switch.ACCESS_MODE)).isEqualTo(Choices.AccessMode.WRITE_ONLY);
    }

    @Test
    void switchesOfKeysBindTheAccountButNotAFullOperator() {
        Key lab = key("'account':'lab'");
        String second = "keys/" + key("'account':'lab'").id();
        for (String offered : List.of("true", "false")) {
            use(ROOT_KEY);
            call(
                    "PUT accounts/lab/profile {'switches':{'keys.regenerate':'%s','keys.inactive-state':'%s','features.sts-roles':'%s'}}"
                            .formatted(offered, offered, offered));
            use(lab);
            for (String request : List.of(
                    "POST " + second + "/rotate",
                    "POST " + second + "/disable",
                    "POST accounts/lab/roles {'name':'" + offered + "','trustPolicy':" + TRUST + "}")) {
                if (offered.equals("true")) {
                    call(request);
                } else {
                    refusal(request, 501, "NotImplemented");
                }
            }
            call("POST " + second + "/enable");
        }
        use(ROOT_KEY);
        call("POST " + second + "/rotate");
        call("POST " + second + "/disable");
    }
}

package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.id.AccountId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.UploadId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.quota.Quota;
import io.coffer.common.metadata.quota.QuotaCommand;
import io.coffer.common.metadata.quota.QuotaHolder;
import io.coffer.common.metadata.quota.QuotaLimits;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.gateway.feature.health.Alarm;
import io.coffer.gateway.feature.health.AlarmKind;
import io.coffer.gateway.store.metadata.Refusals;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MetadataCall;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class QuotaRoutesTest extends TenantsFixture {
    @BeforeEach
    void fillABucket() {
        group.given().object(group.given().bucket("lab-data", idOf("lab")), "k", 90);
    }

    @Test
    void aQuotaIsChangedOnlyByTheAuthorityThatSetItOrAHigherOne() {
        List<Key> rising = List.of(key("'account':'lab'"), user("office", "tom", "TENANT_ADMIN"), ROOT_KEY);
        for (int level = 0; level < rising.size(); level++) {
            use(rising.get(level));
            call("PUT buckets/lab-data/quota {'bytes':%d}".formatted(100 + level));
            for (Key lower : rising.subList(0, level)) {
                use(lower);
                assertThat(send("PUT buckets/lab-data/quota {'bytes':999}").status())
                        .isEqualTo(403);
                assertThat(send("PATCH buckets/lab-data/quota {'objects':9}").status())
                        .isEqualTo(403);
                assertThat(send("DELETE buckets/lab-data/quota").status()).isEqualTo(403);
                assertThat(call("GET buckets/lab-data/quota").get("bytes").asLong())
                        .isEqualTo(100 + level);
            }
        }
    }

    @Test
    void aNewQuotaHasALimitOnEntriesThatFollowsItsOthers() {

        assertThat(call("PUT accounts/lab/quota {'bytes':10240}").get("entries").asLong())
                .isEqualTo(1_000_000);
        assertThat(call("PATCH accounts/lab/quota {'objects':200}")
                        .get("entries")
                        .asLong())
                .isEqualTo(1400);
        assertThat(call("PATCH accounts/lab/quota {'entries':1}").get("state").asString())
                .isEqualTo("FULL");
        assertThat(call("PUT accounts/lab/quota {'bytes':100}").get("entries").asLong())
                .isEqualTo(1);
        assertThat(call("PATCH accounts/lab/quota {'unset':'entries'}").hasNonNull("entries"))
                .isFalse();
        assertThat(send("PATCH accounts/lab/quota {'entries':-1}").status()).isEqualTo(400);
        call("PATCH accounts/lab/quota {'entries':0}");
        call("PATCH accounts/lab/quota {'unset':'bytes'}");
        assertThat(group.bucket("lab-data").quotas()).isEmpty();
        assertThat(send("PATCH accounts/lab/quota {'entries':0}").status()).isEqualTo(400);
    }

    @Test
    void aPolicyCanDenyAnAdministratorTheQuotasOfBuckets() {
        Key tom = user("office", "tom", "TENANT_ADMIN");
        grant("office", "tom", "{'Effect':'Deny','Action':'admin:SetBucketQuota','Resource':'*'}");
        use(tom);

        assertThat(send("PUT buckets/lab-data/quota {'bytes':1}").status()).isEqualTo(403);
        assertThat(send("DELETE buckets/lab-data/quota").status()).isEqualTo(403);
    }

    @Test
    void aRecallBeforeTheBucketsWereChargedDoesNotCount() throws Exception {
        QuotaHolder lab = new QuotaHolder.OfAccount(idOf("lab"));
        QuotaLimits limits = new QuotaLimits(new Quantity(100, 100), 100, 0, QuotaLimits.Authority.OPERATOR);
        Quota begun =
                group.execute(new QuotaCommand.SetQuota(lab, limits)).first().orElseThrow();
        group.execute(new QuotaCommand.RequestGrant(
                begun.id(), metadata.allowances().recall(begun), GroupId.ONLY_BUCKETS, Quantity.ZERO));
        quotaSurvey.run(_ -> true);

        assertThat(quotas.find(lab).orElseThrow().quota().free()).isEqualTo(new Quantity(10, 99, 1199));
    }

    @Test
    void theUseFollowsAnAccountToItsNewTenant() {
        assertThat(call("PUT tenants/campus/quota {'bytes':5000000000,'buckets':7}")
                        .toString())
                .contains("\"bytes\":5000000000,\"usedBytes\":90", "\"usedBuckets\":1");
        call("PUT tenants/mall/quota {'objects':1}");
        call("PUT accounts/lab/tenant {'tenant':'mall'}");

        assertThat(all("quotas?limit=1", "usedBytes")).containsExactly("0", "90");
        assertThat(all("quotas?limit=1", "state")).containsExactly("OK", "FULL");
        call("DELETE tenants/mall/quota");
        assertThat(all("quotas?limit=1", "name")).containsExactly("campus");
        assertThat(group.bucket("lab-data").quotas()).isEmpty();
    }

    @Test
    void onlyTheSoftLevelOfAnOperatorRaisesAnAlarm() throws Exception {
        call("PUT tenants/campus/quota {'bytes':100,'softPercent':90}");
        call("PUT accounts/lab/quota {'bytes':101,'softPercent':90}");
        use(key("'account':'lab'"));
        assertThat(call("PUT buckets/lab-data/quota {'bytes':100,'softPercent':50}")
                        .get("state")
                        .asString())
                .isEqualTo("WARNING");
        quotaSurvey.run(_ -> true);

        assertThat(health.check().alarms())
                .filteredOn(alarm -> alarm.kind() == AlarmKind.QUOTA_NEARLY_FULL)
                .extracting(Alarm::subject)
                .containsExactly("tenant campus");
    }

    @Test
    void theAlarmNamesTheLimitThatIsNearlyReached() throws Exception {
        call("PUT accounts/lab/quota {'bytes':10240,'entries':2,'softPercent':50}");
        quotaSurvey.run(_ -> true);

        assertThat(health.check().alarms())
                .extracting(Alarm::problem)
                .contains("The use has reached 50 % of its quota of metadata entries.");
    }

    @Test
    void aPatchKeepsAConcurrentChangeAndRemovesTheQuotaWithItsLastLimit() {
        QuotaHolder lab = new QuotaHolder.OfAccount(idOf("lab"));
        QuotaLimits other = new QuotaLimits(new Quantity(1, 20), 3, 80, QuotaLimits.Authority.OPERATOR);
        group.intercept(Interceptor.before(_ -> group.execute(new QuotaCommand.SetQuota(lab, other)))
                .times(1)
                .when(call -> call.message() instanceof QuotaCommand.SetQuota));

        assertThat(call("PATCH accounts/lab/quota {'bytes':500,'unset':'buckets'}")
                        .toString())
                .contains("\"bytes\":500", "\"objects\":20", "\"buckets\":null", "\"softPercent\":80");
        assertThat(send("PATCH accounts/lab/quota {'unset':'bytes,objects'}").status())
                .isEqualTo(204);
        assertThat(group.bucket("lab-data").quotas()).isEmpty();
    }

    @Test
    void aTenantsAdministratorListsOnlyTheQuotasWithinTheTenant() {
        group.given().bucket("shop-data", idOf("shop"));
        for (String holder : List.of(
                "tenants/mall",
                "tenants/campus",
                "accounts/shop",
                "accounts/root",
                "accounts/lab",
                "buckets/lab-data",
                "buckets/shop-data")) {
            call("PUT " + holder + "/quota {'bytes':100}");
        }
        use(user("office", "tom", "TENANT_ADMIN"));

        assertThat(all("quotas?limit=1", "name")).containsExactly("campus", "lab", "lab-data");
    }

    @Test
    void readingTheQuotaOfABucketNeedsThePermissionToListIt() {
        group.given().bucket("lab-logs", idOf("lab"));
        Key ann = user("lab", "ann", "NONE");
        grant("lab", "ann", "{'Effect':'Allow','Action':'s3:ListBucket','Resource':'arn:aws:s3:::lab-data'}");
        use(ann);

        assertThat(send("GET buckets/lab-data/quota").status()).isEqualTo(204);
        assertThat(send("GET buckets/lab-logs/quota").status()).isEqualTo(403);
    }

    @Test
    void theSurveyGoesOnAfterAFailingQuota() {
        QuotaLimits limits = new QuotaLimits(new Quantity(100, 100), 100, 50, QuotaLimits.Authority.OPERATOR);
        group.execute(new QuotaCommand.SetQuota(new QuotaHolder.OfTenant("mall"), limits));
        group.execute(new QuotaCommand.SetQuota(new QuotaHolder.OfTenant("campus"), limits));
        group.intercept(Interceptor.failing(new RefusedException(Refusal.NO_SPACE))
                .times(1)
                .when(MetadataCall::isCommand));

        assertThatThrownBy(() -> quotaSurvey.run(_ -> true)).hasMessageContainingAll("tenant mall", "NO_SPACE");
        assertThat(quotaSurvey.tight()).extracting(use -> use.quota().name()).containsExactly("campus");
    }

    @Test
    void aFailedGrantGivesTheLogItsCause() {
        call("PUT buckets/lab-data/quota {'bytes':1000}");
        AccountId lab = idOf("lab");
        group.intercept(Interceptor.unavailable().when(call -> call.message() instanceof QuotaCommand.RequestGrant));

        assertThatThrownBy(() -> metadata.submit(
                        group.bucket("lab-data"),
                        "k",
                        partition -> new UploadCommand.CreateUpload(
                                partition,
                                "k",
                                UploadId.create(now, random),
                                lab,
                                lab,
                                ObjectAttributes.EMPTY,
                                null,
                                null)))
                .isInstanceOfSatisfying(
                        RefusedException.class,
                        refused -> assertThat(Refusals.toS3(refused).why())
                                .contains("a quota could not grant room", "ServiceUnavailable"));
    }

    @Test
    void theEarlyCheckOfAWriteFarBelowTheLimitAsksNobodyEvenWithoutAGrant() throws Exception {
        call("PUT buckets/lab-data/quota {'bytes':1000}");
        Quantity small = new Quantity(90, 1);
        metadata.allowances().checkEarly(group.bucket("lab-data"), "k", small, () -> small);
        group.forgetCalls();

        metadata.allowances().checkEarly(group.bucket("lab-data"), "k", small, () -> small);

        assertThat(group.calls()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{'softPercent':50}",
                "{'bytes':-1}",
                "{'bytes':1.5}",
                "{'bytes':'1GiB'}",
                "{'bytes':99999999999999999999}",
                "{'bytes':1,'softPercent':101}",
                "{'buckets':1}",
                "{'unset':'size'}",
                "{'bytes':1,'unset':'bytes'}",
                "{'bytes':1,'softPercent':4294967297}"
            })
    void invalidLimitsChangeNothing(String body) {
        assertThat(send("PUT buckets/lab-data/quota " + body).status()).isEqualTo(400);
        assertThat(send("PATCH buckets/lab-data/quota " + body).status()).isEqualTo(400);
        assertThat(send("GET buckets/lab-data/quota").status()).isEqualTo(204);
    }
}

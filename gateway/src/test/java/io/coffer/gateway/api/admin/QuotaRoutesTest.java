package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.RaiseGroupVersion;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.quota.Quota;
import io.coffer.common.metadata.quota.QuotaCommand;
import io.coffer.common.metadata.quota.QuotaHolder;
import io.coffer.common.metadata.quota.QuotaLimits;
import io.coffer.gateway.feature.health.Alarm;
import io.coffer.gateway.feature.health.AlarmKind;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class QuotaRoutesTest extends TenantsFixture {
    @BeforeEach
    void fillABucket() {
        group.tell(new ClusterCommand.RaiseClusterVersion(KnownVersions.DISK_FAULTS));
        group.tell(GroupId.ONLY_BUCKETS, new RaiseGroupVersion(KnownVersions.DISK_FAULTS));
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
                assertThat(send("DELETE buckets/lab-data/quota").status()).isEqualTo(403);
                assertThat(call("GET buckets/lab-data/quota").get("bytes").asLong())
                        .isEqualTo(100 + level);
            }
        }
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
        Quota begun = group.tell(new QuotaCommand.SetQuota(lab, limits)).first().orElseThrow();
        group.tell(new QuotaCommand.RequestGrant(
                begun.id(), metadata.allowances().recall(begun), GroupId.ONLY_BUCKETS, Quantity.ZERO));
        quotaSurvey.run(_ -> true);

        assertThat(quotas.find(lab).orElseThrow().quota().free()).isEqualTo(new Quantity(10, 99));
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
                "{'buckets':1}"
            })
    void invalidLimitsChangeNothing(String body) {
        assertThat(send("PUT buckets/lab-data/quota " + body).status()).isEqualTo(400);
        assertThat(send("GET buckets/lab-data/quota").status()).isEqualTo(204);
    }
}

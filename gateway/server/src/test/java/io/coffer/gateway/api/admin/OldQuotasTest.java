package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.quota.QuotaHolder;
import io.coffer.common.metadata.quota.QuotaLimits;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Quotas that were stored at earlier cluster versions. */
final class OldQuotasTest extends TenantsFixture {
    @Override
    int firstVersion() {
        return KnownVersions.RELEASE_0_3;
    }

    @BeforeEach
    void fillABucket() {
        group.given().object(group.given().bucket("lab-data", idOf("lab")), "k", 90);
    }

    private void setQuota(QuotaHolder holder, long entries) throws Exception {
        quotas.set(
                holder,
                new QuotaLimits(
                        new Quantity(10240, QuotaLimits.UNLIMITED, entries),
                        QuotaLimits.UNLIMITED,
                        0,
                        QuotaLimits.Authority.OPERATOR));
    }

    @Test
    void aQuotaOfAnEarlierVersionCountsEntriesButLimitsThemOnlyOnRequest() throws Exception {
        QuotaHolder lab = new QuotaHolder.OfAccount(idOf("lab"));
        setQuota(lab, QuotaLimits.UNSTATED);
        group.upgraded();

        assertThat(call("PUT accounts/lab/quota {'bytes':20480}").toString())
                .contains("\"automaticEntries\":false,\"usedEntries\":1");
        assertThat(quotas.limits(lab).inForce().entries()).isEqualTo(QuotaLimits.UNLIMITED);
        assertThat(call("PATCH accounts/lab/quota {'entries':0}").get("entries").asLong())
                .isEqualTo(1_000_000);
        assertThat(quotas.find(lab).orElseThrow().quota().free().entries()).isEqualTo(999_999);
    }

    @Test
    void fromVersion8ALimitOnBytesAloneAllowsAMillionEntries() throws Exception {
        raiseTo(KnownVersions.RELEASE_0_4);
        QuotaHolder lab = new QuotaHolder.OfAccount(idOf("lab"));
        setQuota(lab, QuotaLimits.UNSTATED);
        setQuota(new QuotaHolder.OfBucket(group.bucket("lab-data").id()), 5);
        assertThat(quotas.limits(lab).inForce().entries()).isEqualTo(1010);

        group.upgraded();

        assertThat(quotas.find(lab).orElseThrow().quota().free().entries()).isEqualTo(999_999);
        assertThat(entries("GET buckets/lab-data/quota")).isEqualTo(5);
        assertThat(entries("PUT tenants/campus/quota {'bytes':102400}")).isEqualTo(1_000_000);
        assertThat(entries("PATCH buckets/lab-data/quota {'entries':0}")).isEqualTo(1_000_000);
        assertThat(entries("PATCH accounts/lab/quota {'bytes':2048000000}")).isEqualTo(2_001_000);
        assertThat(entries("PATCH accounts/lab/quota {'objects':200}")).isEqualTo(1400);
        assertThat(call("GET accounts/lab/quota").get("automaticEntries").asBoolean())
                .isTrue();
    }

    private long entries(String request) {
        return call(request).get("entries").asLong();
    }
}

package io.coffer.metaserver.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.RaiseGroupVersion;
import io.coffer.common.metadata.quota.Allowance;
import io.coffer.common.metadata.quota.AllowancesReply;
import io.coffer.common.metadata.quota.GetAllowances;
import io.coffer.common.metadata.quota.LedgerEntry;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.quota.Quota;
import io.coffer.common.metadata.quota.QuotaCommand;
import io.coffer.common.metadata.quota.QuotaHolder;
import io.coffer.common.metadata.quota.QuotaLimits;
import io.coffer.common.metadata.quota.QuotaQuery;
import io.coffer.common.metadata.quota.SetAllowance;
import io.coffer.metaserver.machine.TestGroup;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The groups of a backup are copied at different times, so a ledger and its allowances may disagree. */
final class QuotaRestoreTest extends RestoreFixture {
    @Test
    void grantsStartAgainAndTheUseIsCountedAgain() throws Exception {
        store(COPIES, put("k", extent(COPIES)), 0, 1, 2);
        Quota quota;
        try (TestGroup system = openSystem()) {
            for (int version = KnownVersions.FIRST + 1; version <= KnownVersions.SERVED; version++) {
                system.execute(new ClusterCommand.RaiseClusterVersion(version));
                group.execute(new RaiseGroupVersion(version));
            }
            QuotaLimits limits = new QuotaLimits(new Quantity(5000, 5), 1, 0, QuotaLimits.Authority.OPERATOR);
            quota = system.execute(new QuotaCommand.SetQuota(new QuotaHolder.OfAccount(TestGroup.OWNER), limits))
                    .first()
                    .orElseThrow();
            system.execute(new QuotaCommand.ChargeBucket(bucket.id()));
            LedgerEntry recall = new LedgerEntry(TestGroup.GROUP, Quantity.ZERO, Allowance.NONE, quota.epoch());
            system.execute(
                    new QuotaCommand.RequestGrant(quota.id(), List.of(recall), TestGroup.GROUP, new Quantity(100, 1)));
        }
        group.execute(new SetAllowance(quota.id(), new Quantity(4500, 4, 4), false));

        assertThat(restore()).isEmpty();

        assertThat(ask(new GetAllowances(List.of(quota.id())), AllowancesReply.class)
                        .allowances())
                .containsExactly(new Allowance(new Quantity(LENGTH, 1, 1), Quantity.ZERO, Quantity.ZERO));
        assertThat(restored.ask(new QuotaQuery.GetQuota(quota.id())).first()).contains(quota);
        assertThat(restored.ask(new BucketQuery.GetBucket("b")).bucket().quotas())
                .containsExactly(quota.id());
    }
}

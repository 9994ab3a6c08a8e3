package io.coffer.metaserver.state.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.identity.Tenant;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.quota.QuotaCommand;
import io.coffer.common.metadata.quota.QuotaHolder;
import io.coffer.common.metadata.quota.QuotaLimits;
import io.coffer.common.metadata.quota.QuotaQuery;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class AccountIndexesTest {
    private static final AccountId ANN = new AccountId("000000000001");

    @AutoClose
    private final MemoryMetadata group = new MemoryMetadata(() -> 1000);

    @Test
    void theUpgradeBuildsTheRowsAndLaterChangesMaintainThem() {
        group.execute(new ClusterCommand.RaiseClusterVersion(KnownVersions.RELEASE_0_3 - 1));
        group.execute(new IdentityCommand.PutTenant(new Tenant("campus", "", true, 0), true));
        group.execute(new AccountCommand.CreateAccount(ANN, "a", "ann", "Ann@example.org", false));
        group.execute(new IdentityCommand.SetAccountTenant(ANN, "campus"));
        group.given().bucket("before", ANN);
        assertThat(named("campus", "ann@example.org"))
                .as("older logs give the same rows")
                .isEmpty();

        group.execute(new ClusterCommand.RaiseClusterVersion(KnownVersions.RELEASE_0_3));
        group.execute(new ClusterCommand.RaiseClusterVersion(KnownVersions.RELEASE_0_3));
        group.given().bucket("after", ANN);
        assertThat(buckets()).isEqualTo(2);
        assertThat(named("campus", "ANN@example.org")).containsExactly("ann");
        assertThat(named("campus", "ann@example")).isEmpty();

        group.execute(new IdentityCommand.SetAccountTenant(ANN, ""));
        assertThat(buckets()).isZero();
        assertThat(named("campus", "ann@example.org")).isEmpty();
        assertThat(named("", "ann@example.org")).containsExactly("ann");
    }

    private List<String> named(String tenant, String email) {
        return group.ask(new IdentityQuery.PageAccounts(tenant, "", 10, email)).accounts().stream()
                .map(Account::name)
                .toList();
    }

    private long buckets() {
        QuotaHolder campus = new QuotaHolder.OfTenant("campus");
        group.execute(new QuotaCommand.SetQuota(
                campus, new QuotaLimits(new Quantity(9, 9), 9, 0, QuotaLimits.Authority.OPERATOR)));
        return group.ask(new QuotaQuery.FindQuota(campus)).quotas().getFirst().buckets();
    }
}

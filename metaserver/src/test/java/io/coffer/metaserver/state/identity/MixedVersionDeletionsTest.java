package io.coffer.metaserver.state.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.identity.EntityInfo;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.Tenant;
import io.coffer.common.metadata.identity.User;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.account.AccountRules;
import io.coffer.metaserver.state.cluster.ClusterRows;
import io.coffer.metaserver.store.GroupKind;
import io.coffer.metaserver.store.MemoryGroupStore;
import io.coffer.metaserver.store.Transaction;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** During a rolling upgrade, the members of two releases compare the rows that each entry has changed. */
final class MixedVersionDeletionsTest {

    @AutoClose
    private final MemoryGroupStore store = new MemoryGroupStore(GroupKind.SYSTEM);

    @Test
    void deletingAnIdentityTouchesNoNamedValueThatItLacks() throws RefusedException {
        Transaction tx = store.rows().begin();
        Stamp stamp = new Stamp(1, 1);
        AccountId account = new AccountId("000000000002");
        AccountRules.apply(tx, stamp, new AccountCommand.CreateAccount(account, "2".repeat(64), "lab", "", false, ""));
        for (IdentityCommand command : List.of(
                new IdentityCommand.PutTenant(new Tenant("campus", "", true, 0), true),
                        new IdentityCommand.DeleteTenant("campus"),
                new IdentityCommand.PutEntity(
                                new User(new EntityInfo("AIDA1", account, "ann", "/", "", Map.of(), 0, 0, 0))),
                        new IdentityCommand.DeleteEntity("AIDA1", 1, true))) {
            IdentityRules.apply(tx, stamp, command);
        }
        AccountRules.apply(tx, stamp, new AccountCommand.DeleteAccount(account));

        for (String name : ValueNames.all()) {
            assertThat(List.of("", "campus", "AIDA1", account.value()))
                    .as(name)
                    .noneMatch(id -> tx.hasChanged(ClusterRows.DOCUMENTS, ClusterRows.document(name + id)));
        }
    }
}

package io.coffer.gateway.access.grants;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.identity.EntityInfo;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.identity.Tenant;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.core.policy.PrincipalName;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownAccountsTest {
    private static final Account ANN = account("000000000001", "ann", "one@example.org");
    private static final Account BEN = account("000000000002", "ben", "one@example.org");

    @AutoClose
    private final MemoryMetadata group = new MemoryMetadata(() -> 0).upgraded();

    private final KnownAccounts accounts = new KnownAccounts(new MetadataService(
            group, () -> Instant.ofEpochMilli(0), () -> new SplittableRandom(1), Duration.ofSeconds(1)));

    @BeforeEach
    void createAnn() {
        group.given().account(ANN);
    }

    private static Account account(String id, String name, String email) {
        return new Account(new AccountId(id), name.repeat(21) + "x", name, email, false, true, 0);
    }

    @Test
    void anAddressThatChangedHandsIsItsNewOwners() throws Exception {
        assertThat(accounts.now().withEmail("one@example.org", "")).containsExactly(ANN);
        group.execute(new AccountCommand.DeleteAccount(ANN.id()));
        group.given().account(BEN);
        assertThat(accounts.now().withEmail("ONE@example.org", "")).containsExactly(BEN);
        group.given().account(ANN);
        assertThat(accounts.now().withEmail("one@example.org", ""))
                .as("whom a grant means isn't clear then")
                .hasSize(2);
    }

    @Test
    void aPolicyCannotNameWhoIsGone() throws Exception {
        PrincipalName ann = new PrincipalName.OfAccount(ANN.id());
        assertThat(accounts.now().knows(ann)).isTrue();
        group.execute(new AccountCommand.DeleteAccount(ANN.id()));
        assertThat(accounts.now().knows(ann)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "arn:aws:iam::000000000001:user/ann, true",
        "arn:aws:iam::000000000001:user/staff/Bob, true",
        "arn:aws:iam::000000000001:user/staff/bob, false",
        "arn:aws:iam::000000000001:user/Bob, false",
        "arn:aws:iam::000000000001:user/staff/, false",
        "arn:aws:iam::000000000002:user/staff/Bob, false",
        "arn:aws:iam::000000000001:role/staff/Bob, false",
        "arn:aws:sts::000000000001:assumed-role/Bob/now, false"
    })
    void aPolicyNamesAUserByItsExactArn(String arn, boolean known) throws Exception {
        EntityInfo info = new EntityInfo("AIDA" + "0".repeat(32), ANN.id(), "Bob", "/staff/", "", Map.of(), 0, 0, 0);
        group.execute(new IdentityCommand.PutEntity(new User(info)));
        assertThat(accounts.now().knows(PrincipalName.parse("AWS", arn))).isEqualTo(known);
    }

    @Test
    void namedAccountsAreFoundWithoutTheListOfAll() throws Exception {
        group.given().account(BEN);
        group.execute(new IdentityCommand.PutTenant(new Tenant("campus", "", true, 0), true));
        group.execute(new IdentityCommand.SetAccountTenant(BEN.id(), "campus"));
        KnownAccounts.Now now = accounts.now();
        assertThat(now.withCanonicalId(ANN.canonicalId())).containsExactly(ANN);
        assertThat(now.withCanonicalId("ann")).isEmpty();
        assertThat(now.withCanonicalId("")).isEmpty();
        assertThat(now.withEmail("ONE@example.org", "campus")).containsExactly(BEN.withTenant("campus"));
        assertThat(now.knows(new PrincipalName.OfAccount(ANN.id()))).isTrue();
        assertThat(now.knows(new PrincipalName.User(ANN.id(), "ann"))).isTrue();
        assertThat(now.withEmail("one@example.org", "")).containsExactly(ANN);
        group.execute(new AccountCommand.DeleteAccount(ANN.id()));
        assertThat(accounts.now().withEmail("one@example.org", "")).isEmpty();
        assertThat(group.calls(AccountQuery.ListAccounts.class)).isEmpty();
        assertThat(group.calls(IdentityQuery.PageAccounts.class))
                .noneMatch(query -> query.email().isEmpty());
    }

    @Test
    void aListCostsTheSameHoweverManyItNames() throws Exception {
        KnownAccounts.Now now = accounts.now();
        assertThat(group.calls()).isEmpty();
        for (int i = 0; i < 10; i++) {
            now.withEmail("one@example.org", "");
            now.withCanonicalId("nobody");
        }
        assertThat(group.calls()).as("one for the address and one for the id").hasSize(2);
    }
}

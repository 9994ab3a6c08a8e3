package io.coffer.it.replication;

import static io.coffer.it.replication.ReplicationSetup.admin;
import static io.coffer.it.replication.ReplicationSetup.awaitState;
import static io.coffer.it.replication.ReplicationSetup.command;
import static io.coffer.it.replication.ReplicationSetup.configure;
import static io.coffer.it.replication.ReplicationSetup.markers;
import static io.coffer.it.replication.ReplicationSetup.ok;
import static io.coffer.it.replication.ReplicationSetup.put;
import static io.coffer.it.replication.ReplicationSetup.remote;
import static io.coffer.it.replication.ReplicationSetup.rule;
import static io.coffer.it.replication.ReplicationSetup.text;
import static io.coffer.it.replication.ReplicationSetup.tryAdmin;
import static io.coffer.it.replication.ReplicationSetup.versioned;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two accounts may use one remote, which is a third account of the same store. */
@Tag(Suite.FEATURES)
@OwnStore
class SharedRemoteIT {
    private static StoreProcess process;
    private static Store store;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        process = StoreProcess.start(List.of(directory), Map.of());
        store = ReplicationSetup.client(process);
    }

    @AfterAll
    static void stop() throws Exception {
        store.close();
        process.close();
    }

    private static String shared(Store site) {
        String name = remote(store, site);
        admin(store, "PUT", "remotes/" + name, Map.of("accounts", "*"));
        return name;
    }

    private static RawResponse aim(Store account, String bucket, String place) {
        return configure(account, bucket, rule(place, "<Filter/>" + markers("Enabled")));
    }

    private static void assertTaken(RawResponse response) {
        assertThat(response.status()).as(response.text()).isEqualTo(400);
        assertThat(response.text()).contains("not free for this account");
    }

    @Test
    void aDestinationBelongsToItsFirstAccountUntilAnOperatorDecides() {
        try (Store site = store.newAccount();
                Store first = store.newAccount();
                Store second = store.newAccount()) {
            String copy = versioned(site);
            String place = shared(site) + "/" + copy;
            String firsts = versioned(first);
            String seconds = versioned(second);
            ok(aim(first, firsts, place));

            assertTaken(aim(second, seconds, place));
            assertTaken(aim(second, seconds, shared(site) + "/" + copy));
            assertTaken(tryAdmin(store, "PUT", "buckets/" + seconds + "/replication", Map.of("destination", place)));
            assertTaken(tryAdmin(store, "PUT", "buckets/" + seconds + "/adoption", Map.of("source", place)));
            assertThat(command(store, 0, "remote buckets")).contains(copy);

            put(first, firsts, "key", "true");
            awaitState(store, firsts, "current");
            ok(first.request("DELETE", "/" + firsts + "?replication").send());
            assertTaken(aim(second, seconds, place));

            // A free bucket with objects needs an operator too.
            command(store, 0, "remote free " + place);
            assertTaken(aim(second, seconds, place));
            command(store, 0, "remote assign " + place + " " + first.accountId());
            ok(aim(first, firsts, place));

            command(store, 0, "remote assign " + place + " " + second.accountId());
            assertThat(tryAdmin(first, "POST", "buckets/" + firsts + "/replication/verify", Map.of())
                            .text())
                    .contains("not free for this account");
            put(first, firsts, "key", "late");
            awaitState(store, firsts, "interrupted");
            assertThat(admin(store, "GET", "buckets/" + firsts + "/replication", Map.of())
                            .toString())
                    .contains("Not permitted: the bucket there is not free");
            assertThat(text(site, copy, "key")).isEqualTo("true");
        }
    }

    @Test
    void tiersAndAccountsShareNoBucket() {
        try (Store site = store.newAccount();
                Store customer = store.newAccount()) {
            String remote = shared(site);
            String archive = remote + "/" + site.newBucket();
            String copy = remote + "/" + versioned(site);
            String tier = "tiers/COLD";
            String source = versioned(customer);
            ok(aim(customer, source, copy));
            assertThat(tryAdmin(store, "PUT", tier, Map.of("place", copy)).text())
                    .contains("belongs to an account");

            admin(store, "PUT", tier, Map.of("place", archive + "/objects"));
            assertTaken(aim(customer, source, archive));
            assertTaken(tryAdmin(store, "PUT", "buckets/" + source + "/replication", Map.of("destination", archive)));
            assertThat(command(store, 1, "remote assign " + archive + " " + customer.accountId()))
                    .contains("a storage class keeps its objects");
        }
    }
}

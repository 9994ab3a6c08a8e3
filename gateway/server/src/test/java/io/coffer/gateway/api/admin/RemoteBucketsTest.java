package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.replica.RemoteBucket;
import io.coffer.common.metadata.replica.ReplicationDestination;
import io.coffer.common.metadata.replica.ReplicationRule;
import io.coffer.gateway.feature.replication.link.DestinationOwners;
import io.coffer.gateway.store.remote.Remote;
import io.coffer.gateway.store.remote.RemoteException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The owners of the buckets of remotes. No remote is called. */
final class RemoteBucketsTest extends AdminFixture {
    private static final RemoteBucket COPY = RemoteBucket.parse("west/copy");

    private final DestinationOwners owners = replications.site().owners();
    private AccountId one;
    private AccountId other;

    @BeforeEach
    void shareARemote() throws Exception {
        one = accounts.createAccount("one", "", "").id();
        other = accounts.createAccount("other", "", "").id();
        group.given().bucket("ones", one);
        group.given().bucket("others", other);
        define("west", "https://s3.west.test");
    }

    private void define(String name, String endpoint) throws Exception {
        remotes.put(remotes.sealed(new Remote(name, endpoint, "eu-1", false, "", List.of("*"), 0, "KEY", ""), "s"));
    }

    /** Stores a rule as release 0.3.0 does. */
    private void replicate(String bucket, RemoteBucket to) throws Exception {
        ReplicationDestination destination = new ReplicationDestination(
                to,
                ReplicationDestination.Kind.FOREIGN,
                new ReplicationDestination.Generation(now, false),
                "",
                List.of(ReplicationRule.ofAll("all", "")));
        replications.site().subscriptions().change(group.bucket(bucket), _ -> List.of(destination.subscription(0)));
    }

    private void assertTaken(AccountId account, String place) {
        assertThatThrownBy(() -> owners.claim(account, RemoteBucket.parse(place)))
                .isInstanceOf(RemoteException.class);
        assertThatThrownBy(() -> owners.requireOpen(account, RemoteBucket.parse(place)))
                .hasMessageContaining("not free");
    }

    @Test
    void theRulesOfAnEarlierReleaseKeepTheirDestinationAlsoWhenTheyEnd() throws Exception {
        replicate("ones", COPY);
        replicate("others", COPY);

        replications.remove(group.bucket("ones"), COPY);

        owners.requireOpen(one, COPY);
        owners.requireOpen(other, COPY);
        assertTaken(ROOT, "west/copy");
        assertThat(ok("GET", "/v1/remote-buckets", "")
                        .at("/items/0/accounts")
                        .valueStream()
                        .map(name -> name.asString()))
                .containsExactlyInAnyOrder("one", "other");
    }

    @Test
    void aClaimHoldsUnderEveryNameOfTheBucket() throws Exception {
        define("again", "http://S3.West.test.:80");
        define("east", "https://s3.west.test:9000");
        owners.claim(one, COPY);

        assertTaken(other, "west/COPY");
        assertTaken(other, "again/copy");
        owners.claim(other, RemoteBucket.parse("east/copy"));

        define("west", "https://moved.test");
        assertTaken(other, "west/copy");
        remotes.remove("west");
        assertTaken(other, "again/copy");
    }

    @Test
    void ofTwoSimultaneousClaimsOneSucceeds() throws Exception {
        owners.prepare();
        AtomicBoolean overtaken = new AtomicBoolean();

        List<String> result = remotes.claims().change(COPY, before -> {
            if (!overtaken.getAndSet(true)) {
                assertThatCode(() -> owners.claim(other, COPY)).doesNotThrowAnyException();
            }
            return before.isEmpty() ? List.of(one.value()) : before;
        });

        assertThat(result).containsExactly(other.value());
        assertTaken(one, "west/copy");
    }

    @Test
    void anOperatorAssignsAndFreesABucket() throws Exception {
        replicate("ones", COPY);
        String route = "/v1/remotes/west/buckets/copy";
        refused(run("PUT", route, "{\"accounts\":\"*\"}"), 400, "InvalidArgument");
        refused(run("PUT", "/v1/remotes/pair/buckets/copy", "{\"accounts\":\"one\"}"), 400, "InvalidArgument");
        refused(run("PUT", "/v1/remotes/none/buckets/copy", "{\"accounts\":\"one\"}"), 404, "NoSuchRemote");
        refused(run("DELETE", route, ""), 409, "InUse");

        done(run("PUT", route, "{\"accounts\":\"other\"}"));
        assertTaken(one, "west/copy");

        replications.remove(group.bucket("ones"), COPY);
        refused(run("DELETE", "/v1/remotes/wset/buckets/copy", ""), 404, "NoSuchRemoteBucket");
        done(run("DELETE", route, ""));
        assertThat(ok("GET", "/v1/remote-buckets", "").get("items")).isEmpty();
        owners.claim(one, COPY);
    }
}

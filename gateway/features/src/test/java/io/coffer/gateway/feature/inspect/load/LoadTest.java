package io.coffer.gateway.feature.inspect.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.DiskId;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.trace.Timing;
import io.coffer.gateway.access.request.RequestObserver;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.feature.inspect.Nodes;
import io.coffer.gateway.feature.inspect.load.LoadRow.Order;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class LoadTest {
    private static final long SECOND = 1_000_000_000L;

    private static final AccountId OF_CAMPUS = new AccountId("000000000003");

    private final Nodes nodes = new Nodes();
    private long now;
    private final Load here = start("gw-1");
    private final Load there = start("gw-2");

    private Load start(String name) {
        return new Load(
                nodes.start(name, Optional.empty()).peers(),
                () -> ClusterMap.EMPTY,
                owner -> owner.equals(OF_CAMPUS) ? "campus" : "mall",
                () -> now);
    }

    private static void answer(Load gateway, String key, String bucket, int address, int status, long millis) {
        Timing timing = Timing.begin();
        timing.called(new DiskId(new UUID(1, 1)), millis, 10, false);
        gateway.answered(new RequestObserver.Answered(
                "ID",
                "GetObject",
                "GET",
                "/" + bucket,
                new Identity.Signed(
                        new Account(new AccountId("000000000002"), "f".repeat(64), "lab", "", false, true, 0), key),
                new InetSocketAddress(InetAddress.ofLiteral("10.0.%d.%d".formatted(address >> 8, address & 255)), 1),
                status,
                status == 403 ? RequestError.ACCESS_DENIED : null,
                "",
                0,
                10,
                millis * 1_000_000,
                true,
                "",
                TestValues.bucket(
                        new BucketId(1),
                        bucket,
                        bucket.startsWith("campus") ? OF_CAMPUS : new AccountId("000000000004"),
                        "",
                        0,
                        Bucket.State.ACTIVE,
                        Versioning.UNVERSIONED,
                        "",
                        List.of()),
                timing));
    }

    @Test
    void theRowsOfAllGatewaysAreAddedAndRanked() {
        answer(here, "busy", "logs", 1, 200, 10);
        answer(there, "busy", "logs", 1, 404, 30);
        answer(there, "denied", "logs", 2, 403, 1);

        assertThat(here.top("", Order.REQUESTS, 5).keys())
                .containsExactly(
                        new LoadRow("busy", "lab", 2, 20, 0, 20, ""),
                        new LoadRow("denied", "lab", 1, 10, 1, 1, "AccessDenied"));
        assertThat(here.top("", Order.ERRORS, 1).addresses())
                .extracting(LoadRow::name)
                .containsExactly("10.0.0.2");
        assertThat(here.top("", Order.BYTES, 5).disks())
                .extracting(LoadRow::requests, LoadRow::bytes)
                .containsExactly(tuple(3L, 30L));

        now += 61 * SECOND;
        assertThat(here.top("", Order.REQUESTS, 5).keys()).isEmpty();
        assertThat(here.forgetIdle()).isFalse();
    }

    @Test
    void aTenantGetsOnlyItsOwnBuckets() {
        answer(here, "stranger", "campus-logs", 1, 200, 10);
        answer(there, "stranger", "mall-logs", 1, 200, 10);

        Load.Top top = here.top("campus", Order.REQUESTS, 5);
        assertThat(top.buckets()).extracting(LoadRow::name).containsExactly("campus-logs");
        assertThat(List.of(top.keys(), top.addresses(), top.disks())).allMatch(List::isEmpty);
    }

    @Test
    void aFloodOfAddressesTakesBoundedMemoryAndHidesNoBusyOne() {
        for (int address = 2; address < 60_000; address++) {
            answer(here, "key", "logs", address, 200, 1);
            if (address % 100 == 0) {
                answer(here, "key", "logs", 1, 200, 1);
            }
        }

        assertThat(here.addresses.rows(_ -> true, InetAddress::getHostAddress, now))
                .hasSizeLessThan(5000);
        assertThat(here.top("", Order.REQUESTS, 1).addresses().getFirst().name())
                .isEqualTo("10.0.0.1");
    }

    @Test
    void oneStallIsNotLastingButHalfAMinuteOfThemIs() {
        SlowRequests slow = here.slow;
        now = 100 * SECOND;
        for (int i = 0; i < 50; i++) {
            answer(here, "key", "logs", 1, 200, 9000);
        }
        assertThat(slow.isLasting(now)).isFalse();

        for (int i = 0; i < 2; i++) {
            now += 10 * SECOND;
            answer(here, "key", "logs", 1, 200, 2000);
        }
        assertThat(slow.isLasting(now)).isTrue();
        assertThat(slow.isLasting(now + 40 * SECOND)).isFalse();
    }
}

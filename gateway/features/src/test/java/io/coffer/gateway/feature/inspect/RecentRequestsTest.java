package io.coffer.gateway.feature.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.Node;
import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.trace.Timing;
import io.coffer.gateway.access.request.RequestObserver;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.feature.inspect.RecentRequests.Kind;
import io.coffer.gateway.store.peer.Omission;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecentRequestsTest {
    private static final Identity LAB = new Identity.Signed(
            new Account(new AccountId("000000000002"), "f".repeat(64), "lab", "", false, true, 0), "AKIALAB");

    private final Nodes nodes = new Nodes();
    private final Inspection first = nodes.start("gw-1", Optional.empty());
    private final RecentRequests here = first.requests();
    private final RecentRequests there = nodes.start("gw-2", Optional.empty()).requests();
    private long now = 1_767_261_600_000L;

    private void note(
            RecentRequests gateway, Identity sender, String target, int status, String why, long millis, long bytes) {
        InetSocketAddress from = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.7"), 1);
        gateway.note(
                new RequestObserver.Answered(
                        "ID",
                        "GetObject",
                        "GET",
                        target,
                        sender,
                        from,
                        status,
                        null,
                        why,
                        0,
                        bytes,
                        millis * 1_000_000,
                        true,
                        "",
                        null,
                        Timing.NONE),
                now++);
    }

    private List<String> targets(Kind kind, String text, int limit) {
        return here.list(kind, text, limit).requests().stream()
                .map(RecentRequest::target)
                .toList();
    }

    @Test
    void theRequestsOfAllGatewaysAreMergedAndFiltered() {
        note(there, LAB, "/b/1", 200, "", 1, 0);
        note(here, Identity.ANONYMOUS, "/b/2", 200, "", 1, 0);
        note(there, LAB, "/b/3", 200, "", 1, 0);
        nodes.register("gw-3", Node.State.DOWN);
        assertThat(targets(Kind.RECENT, "", 10)).containsExactly("/b/3", "/b/2", "/b/1");
        assertThat(targets(Kind.RECENT, "", 2)).containsExactly("/b/3", "/b/2");
        assertThat(targets(Kind.RECENT, "LAB", 10)).containsExactly("/b/3", "/b/1");
        assertThat(here.list(Kind.SLOW, "", 1).omissions()).containsExactly(new Omission("gw-3", Omission.Reason.DOWN));
    }

    private LiveRequests.Batch trace(String cursor, String bucket, boolean errors, long slowMillis) {
        return first.live().after(cursor, new LiveRequests.Filter(bucket, errors, slowMillis, ""));
    }

    private static List<String> targets(LiveRequests.Batch batch) {
        return batch.requests().stream().map(RecentRequest::target).toList();
    }

    @Test
    void aTraceShowsEachLaterRequestOnceAndInOrder() {
        note(there, LAB, "/b/earlier", 200, "", 1, 0);
        String start = LiveRequests.start(now);
        note(there, LAB, "/b/slow", 200, "", 700, 0);
        note(here, LAB, "/bb/denied", 403, "a policy denies it", 1, 0);
        note(there, LAB, "/b", 404, "", 1, 0);

        LiveRequests.Batch all = trace(start, "", false, 0);
        assertThat(targets(all)).containsExactly("/b/slow", "/bb/denied", "/b");
        assertThat(targets(trace(start, "b", false, 0))).containsExactly("/b/slow", "/b");
        assertThat(targets(trace(start, "", true, 0))).containsExactly("/bb/denied", "/b");
        assertThat(targets(trace(start, "", false, 500))).containsExactly("/b/slow");

        note(nodes.start("gw-3", Optional.empty()).requests(), LAB, "/b/new", 200, "", 1, 0);
        assertThat(targets(trace(all.next(), "", false, 0))).containsExactly("/b/new");
    }

    @Test
    void aTraceFindsTheBucketOfATenantUnderBothNames() {
        Account web = new Account(new AccountId("000000000003"), "e".repeat(64), "web", "", false, true, 0, "acme");
        String start = LiveRequests.start(now);
        note(there, new Identity.Signed(web, "AKIAWEB"), "/b/own", 200, "", 1, 0);
        note(there, LAB, "/acme:b/shared", 200, "", 1, 0);
        note(there, LAB, "/b/other", 200, "", 1, 0);

        assertThat(targets(trace(start, "acme:b", false, 0))).containsExactly("/b/own", "/acme:b/shared");
        assertThat(targets(trace(start, "zeta:b", false, 0))).isEmpty();
    }

    @Test
    void aTraceCountsTheRequestsThatItWasTooSlowFor() {
        LiveRequests.Batch batch = trace(LiveRequests.start(now), "", false, 0);
        for (int i = 0; i < RecentRequests.TRACED + 7; i++) {
            note(there, LAB, "/b/" + i, 200, "", 1, 0);
        }
        long missed = 0;
        int shown = 0;
        do {
            batch = trace(batch.next(), "", false, 0);
            missed += batch.missed();
            shown += batch.requests().size();
        } while (batch.more());

        assertThat(missed).isEqualTo(7);
        assertThat(shown).isEqualTo(RecentRequests.TRACED);
    }

    @Test
    void noFloodDisplacesTheSlowRequestsOrTheRefusalsOfUsers() {
        note(there, LAB, "/b/slow", 200, "", 1500, 1000);
        note(there, LAB, "/b/denied", 403, "a policy denies it", 1, 0);
        for (int i = 0; i < 2 * Ring.SIZE; i++) {
            note(there, LAB, "/b/large", 200, "", 5000, 1L << 30);
            note(there, LAB, "/b/missing", 404, "no such key", 1, 0);
            note(there, Identity.ANONYMOUS, "/scan", 403, "anonymous", 1, 0);
        }
        assertThat(targets(Kind.RECENT, "", 1000)).hasSize(Ring.SIZE);
        assertThat(targets(Kind.SLOW, "", 1000)).containsExactly("/b/slow");
        assertThat(targets(Kind.REFUSED, "", 1000)).hasSize(Ring.SIZE + 1).endsWith("/b/denied");
    }

    @Test
    void secretsAreNeitherShownNorFound() {
        String secret = "s3cr3t".repeat(7);
        note(
                there,
                Identity.ANONYMOUS,
                "/b/k?X-Amz-Signature=" + secret,
                403,
                "there is no access key " + secret,
                1,
                0);
        assertThat(here.list(Kind.REFUSED, "", 1).toString())
                .contains("[hidden]")
                .doesNotContain(secret);
        assertThat(targets(Kind.REFUSED, secret, 1)).isEmpty();
    }
}

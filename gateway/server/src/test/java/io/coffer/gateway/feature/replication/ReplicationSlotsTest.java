package io.coffer.gateway.feature.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.suite.Suite;
import io.coffer.gateway.MemoryGateways;
import io.coffer.gateway.Wiring;
import io.coffer.gateway.access.share.Turns;
import io.coffer.gateway.feature.replication.link.Link;
import io.coffer.gateway.feature.replication.link.OwnSite;
import io.coffer.gateway.store.change.Turn;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Suite.FEATURES)
class ReplicationSlotsTest {
    private static final int OBJECTS = 600;
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @AutoClose
    final MemoryGateways store = new MemoryGateways();

    @AutoClose("shutdownNow")
    final ExecutorService threads = Executors.newCachedThreadPool();

    private final Replications replications = Wiring.find(store.gateway, Replications.class);
    private final OwnSite site = replications.site();
    private final Turns slots = site.shares().replications();

    @Test
    void aReplicationWaitsForASlotAndGivesWayWithoutLosingAVersion() throws Exception {
        Bucket source = replicatedBucket();
        List<Turns.Turn> others = new ArrayList<>();
        Callable<Turns.Turn> other = () -> site.awaitReplication(source);
        Future<Turns.Turn> next = threads.submit(other);
        for (; getsSlot(next); next = threads.submit(other)) {
            others.add(next.get());
        }
        others.removeLast().close();
        others.add(next.get());

        Future<Boolean> turn = threads.submit(() -> takeTurn(source, new CountDownLatch(1)));
        await().atMost(PATIENCE).until(() -> slots.waiting() == 1);
        Future<Turns.Turn> behind = threads.submit(other);
        await().atMost(PATIENCE).until(() -> slots.waiting() == 2);
        assertThat(copies()).isZero();
        others.removeLast().close();
        turn.get();

        assertThat(copies()).isBetween(1, OBJECTS - 1);
        behind.get().close();
        takeTurn(source, new CountDownLatch(0));
        assertThat(copies()).isEqualTo(OBJECTS);
    }

    private Bucket replicatedBucket() {
        MemoryGateways.Client owner = store.newAccount("owner");
        for (String bucket : List.of("/source", "/copy")) {
            owner.ok("PUT", bucket, "");
            owner.ok(
                    "PUT",
                    bucket + "?versioning",
                    "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>");
        }
        owner.ok(
                "PUT",
                "/source?replication",
                "<ReplicationConfiguration><Role>r</Role><Rule><Status>Enabled</Status><Prefix></Prefix>"
                        + "<Destination><Bucket>arn:aws:s3:::copy</Bucket></Destination></Rule></ReplicationConfiguration>");
        for (int i = 0; i < OBJECTS; i++) {
            owner.ok("PUT", "/source/" + i, "text");
        }
        return store.metadata.bucket("source");
    }

    private boolean getsSlot(Future<Turns.Turn> slot) {
        await().pollInterval(Duration.ofMillis(1)).atMost(PATIENCE).until(() -> slot.isDone() || slots.waiting() > 0);
        return slot.isDone();
    }

    /** @param renewed holds the transfers back until the turn has renewed its lease, at which it looks at the queue */
    private boolean takeTurn(Bucket source, CountDownLatch renewed) throws Exception {
        store.pass(Duration.ofMinutes(1));
        replications
                .consumers((bucket, destination) -> heldBack(Link.to(site, bucket, destination), renewed))
                .takeTurn(new Turn(site.metadata(), GroupId.ONLY_BUCKETS, source.id(), "replication:copy", 1, () -> {
                    renewed.countDown();
                    return true;
                }));
        return true;
    }

    private static Link heldBack(Link link, CountDownLatch latch) {
        return (Link) Proxy.newProxyInstance(
                Link.class.getClassLoader(), new Class<?>[] {Link.class}, (_, method, arguments) -> {
                    if (method.getName().equals("send")) {
                        latch.await();
                    }
                    return method.invoke(link, arguments);
                });
    }

    private int copies() throws Exception {
        return site.objects()
                .versions()
                .list(store.metadata.bucket("copy"), "", "", 0, 1000)
                .size();
    }
}

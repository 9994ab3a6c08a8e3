package io.coffer.metaserver;

import static io.coffer.metaserver.Servers.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.coffer.common.id.PartitionId;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.suite.Suite;
import io.coffer.metaserver.state.bucket.BucketRows;
import io.coffer.metaserver.state.bucket.Usage;
import io.coffer.metaserver.store.GroupKind;
import io.coffer.metaserver.store.GroupStore;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.StoreResources;
import io.coffer.metaserver.store.Transaction;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** One of three metaservers has another state than the others: an operator is told, and the group goes on. */
@Tag(Suite.CLUSTER)
final class DifferingMembersTest {
    @TempDir
    Path directory;

    @Test
    @Tag(Suite.CI)
    void aMemberWhoseRowsDifferIsNamed() throws Exception {
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        ((Logger) LoggerFactory.getLogger("io.coffer.metaserver.consensus")).addAppender(log);
        Random random = new Random(1);
        String spoiledNode;
        try (ThreeServers servers = new ThreeServers(directory)) {
            for (int i = 0; i < ThreeServers.COUNT; i++) {
                servers.start(i);
            }
            servers.submit(random, Servers.openPartitionCommand());
            for (int i = 0; i < 20; i++) {
                servers.submit(random, put("key-" + i, "etag", WriteCondition.NONE));
            }
            int spoiled = (servers.leaderOr(0) + 1) % ThreeServers.COUNT;
            spoiledNode = new UUID(7, spoiled).toString();
            servers.stop(spoiled);
            spoil(servers.store(spoiled));
            servers.start(spoiled);
            await().atMost(Servers.PATIENCE).until(() -> {
                assertThat(servers.submit(random, put("more", "etag", WriteCondition.NONE)))
                        .isPresent();
                return !servers.differing().isEmpty();
            });
        } finally {
            ((Logger) LoggerFactory.getLogger("io.coffer.metaserver.consensus")).detachAppender(log);
        }
        List<String> errors = List.copyOf(log.list).stream()
                .filter(event -> event.getLevel() == Level.ERROR)
                .map(ILoggingEvent::getFormattedMessage)
                .toList();
        // As a follower, or as the leader that the others differ from.
        assertThat(errors)
                .anySatisfy(error -> assertThat(error).contains(spoiledNode))
                .allSatisfy(error -> assertThat(error)
                        .matches("group 1: what entries \\d+ to \\d+ have changed on this server, [0-9a-f-]{36},"
                                + " differs from what they have changed on .*"));
    }

    private static void spoil(Path store) throws IOException {
        try (StoreResources resources = new StoreResources(64 << 20, 32 << 20);
                GroupStore opened = GroupStore.open(store.toString(), GroupKind.BUCKET, resources)) {
            Transaction tx = opened.begin();
            tx.put(BucketRows.COUNTERS, Keys.partition(new PartitionId(1)), new Usage(100, 100, 0, 0, 5000, 0));
            opened.commit(tx, opened.applied());
        }
    }
}

package io.coffer.metaserver.background.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.change.ChangeCommand;
import io.coffer.common.metadata.change.ChangeQuery;
import io.coffer.common.metadata.change.ChangesPage;
import io.coffer.common.metadata.change.ObjectChange;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The consumer of a change log in {@link SplitSim}. */
final class SplitConsumer {
    private static final String CONSUMER = "consumer";

    private final MemoryMetadata metadata;
    private final BucketId bucket;

    /** The versions that no group has delivered yet, oldest first. */
    private final Map<String, Deque<VersionId>> undelivered = new HashMap<>();

    SplitConsumer(MemoryMetadata metadata, Bucket logged) {
        this.metadata = metadata;
        this.bucket = logged.id();
        Partition partition = logged.partitions().getFirst();
        metadata.execute(
                partition.group(),
                new ChangeCommand.SetSubscriptions(
                        logged.id(), partition.id(), 1, List.of(new Subscription(CONSUMER, ByteBuffer.allocate(1)))));
    }

    void expect(String key, VersionId version) {
        undelivered.computeIfAbsent(key, _ -> new ArrayDeque<>()).add(version);
    }

    /** Each new version is delivered once, in the order of its key. */
    void deliver(GroupId group) {

        try {
            long position = metadata.attempt(group, new ChangeCommand.AdvanceCursor(bucket, CONSUMER, 1, 0, "", 0))
                    .position();
            ChangesPage page = metadata.attempt(group, new ChangeQuery.ReadChanges(bucket, CONSUMER, position));
            assertThat(page.first()).isEqualTo(position + 1);
            for (ObjectChange change : page.changes()) {
                if (change.kind() != ObjectChange.Kind.IN_OTHER_GROUP
                        && change.kind() != ObjectChange.Kind.VERSION_DELETED) {
                    assertThat(change.version())
                            .isEqualTo(undelivered.get(change.key()).poll());
                }
            }
            metadata.attempt(group, new ChangeCommand.AdvanceCursor(bucket, CONSUMER, 1, page.last(), "", 0));
        } catch (RefusedException e) {
            assertThat(e.refusal()).isIn(Refusal.SPLITTING, Refusal.STALE_EPOCH, Refusal.NO_SUCH_ENTITY);
        }
    }

    boolean isDelivered() {
        return undelivered.values().stream().allMatch(Deque::isEmpty);
    }
}

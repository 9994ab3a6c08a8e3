package io.coffer.metaserver.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.split.Fork;
import io.coffer.common.metadata.split.LayoutCommand;
import io.coffer.common.metadata.split.SplitCommand;
import io.coffer.common.metadata.split.SplitState;
import io.coffer.common.metadata.split.SplitStatus;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/** Splits the groups of {@link MemoryMetadata} with the commands of a leader. The rows of the other side's keys stay until {@link #dropLeftovers}. */
public record MemorySplits(MemoryMetadata metadata) {
    private static final Node METASERVER = new Node(
            new NodeId(new UUID(39, 1)),
            Node.Role.METASERVER,
            "splitting",
            "site/rack/splitting",
            "127.0.0.1:1",
            "127.0.0.1:2",
            Node.State.UP,
            false);

    /** Cuts the partition of a key there, and returns the group of the upper half. */
    public GroupId cut(String bucket, String key) {
        return finish(pauseForCut(bucket, key));
    }

    /** Moves the partition of a key to a new group, and returns that. */
    public GroupId move(String bucket, String key) {
        Bucket found = metadata.bucket(bucket);
        GroupId parent = partitionOf(found, key).group();
        return finish(pause(begin(parent).moving(List.of(found.id()))));
    }

    /** Leaves the group paused until {@link #finish}. */
    public Fork pauseForCut(String bucket, String key) {
        Bucket found = metadata.bucket(bucket);
        Partition partition = partitionOf(found, key);
        SplitState state = metadata.execute(
                partition.group(),
                new SplitCommand.BeginCut(new PartitionRef(found.id(), partition.id(), partition.epoch()), key));
        while (!Objects.requireNonNull(state.cut()).isCounted()) {
            state = metadata.execute(partition.group(), new SplitCommand.CountCut(1000));
        }
        return pause(begin(partition.group()).cutting(found.id(), key));
    }

    private static Partition partitionOf(Bucket bucket, String key) {
        return bucket.partitions().stream()
                .filter(partition -> partition.contains(key))
                .findFirst()
                .orElseThrow();
    }

    /** Puts the group on the map first, where a single node has none. */
    private Fork begin(GroupId parent) {
        if (!metadata.map().groups().containsKey(parent)) {
            metadata.execute(new NodeCommand.RegisterNode(METASERVER));
            metadata.execute(new NodeCommand.SetGroup(new MetadataGroup(parent, List.of(METASERVER.id())), List.of()));
        }
        return metadata.execute(new LayoutCommand.BeginSplit(parent));
    }

    private Fork pause(Fork fork) {
        return Objects.requireNonNull(metadata.execute(fork.parent(), new SplitCommand.ForkGroup(fork))
                .fork());
    }

    public GroupId finish(Fork fork) {
        metadata.openFork(fork.parent(), fork.child());
        List<NodeId> members = metadata.map().groups().get(fork.parent()).members();
        assertThat(metadata.execute(new LayoutCommand.FinishSplit(fork, members)))
                .isEqualTo(SplitStatus.FINISHED);
        metadata.execute(fork.parent(), new SplitCommand.EndFork(fork.child(), true));
        return fork.child();
    }

    public void dropLeftovers() {
        for (GroupId group : metadata.map().bucketGroups()) {
            for (boolean more = true; more; ) {
                more = metadata.execute(group, new SplitCommand.DropLeftovers(1000))
                        .leftovers();
            }
        }
    }
}

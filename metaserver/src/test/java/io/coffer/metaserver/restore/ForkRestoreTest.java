package io.coffer.metaserver.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.cluster.RaiseGroupVersion;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectCondition;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.split.Fork;
import io.coffer.common.metadata.split.LayoutCommand;
import io.coffer.common.metadata.split.RenameUse;
import io.coffer.common.metadata.split.SplitCommand;
import io.coffer.metaserver.machine.GroupMachine;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.query.MapListener;
import io.coffer.metaserver.query.NodeVersions;
import io.coffer.metaserver.state.bucket.BucketRows;
import io.coffer.metaserver.state.bucket.StoredPartition;
import io.coffer.metaserver.state.content.ContentRows;
import io.coffer.metaserver.state.content.Relatives;
import io.coffer.metaserver.state.object.ObjectRows;
import io.coffer.metaserver.store.StoreResources;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A backup can catch a group at any step of a split. */
final class ForkRestoreTest extends RestoreFixture {
    @Test
    void aSplitThatTheSystemGroupHasNotFinishedIsUndone() throws Exception {
        store(COPIES, put("z", extent(COPIES)), 0, 1, 2);
        pause();

        assertThat(restore()).isEmpty();
        assertThat(sliceOf("z").volume()).isEqualTo(COPIES.id());
    }

    @Test
    void theKeysOfAFinishedChildAreDroppedWhateverBecameOfTheirChunks() throws Exception {
        put("z", extent(COPIES));
        group.execute(new SplitCommand.EndFork(pause().child(), true));

        assertThat(restore()).isEmpty();
        assertThat(restored.store(TestGroup.GROUP).begin().all(ObjectRows.OBJECTS, new byte[0]))
                .isEmpty();
    }

    @Test
    void siblingsThatGetTheSameLaterCopyAskEachOtherAboutItThroughTheirParent() throws Exception {
        ExtentId former = put("m", extent(COPIES));
        VersionId version = group.ask(
                        new ObjectQuery.GetObject(ref(bucket), "m", VersionSelector.LATEST, ByteSelection.NONE))
                .version()
                .version();
        group.execute(new ObjectCommand.PutObject(
                ref(bucket),
                "z",
                TestGroup.OWNER,
                TestGroup.ETAG,
                LENGTH,
                null,
                ObjectAttributes.EMPTY,
                new Payload.Shared(ref(bucket), "m", version, 0, LENGTH),
                WriteCondition.NONE,
                Versioning.UNVERSIONED));
        List<GroupId> siblings;
        try (TestGroup system = openSystem()) {
            Node server = new Node(
                    new NodeId(new UUID(5, 5)),
                    Node.Role.METASERVER,
                    "",
                    "uk/rack/m",
                    "m:1",
                    "m:2",
                    Node.State.UP,
                    false);
            system.execute(new NodeCommand.RegisterNode(server));
            system.execute(
                    new NodeCommand.SetGroup(new MetadataGroup(TestGroup.GROUP, List.of(server.id())), List.of()));
            siblings = List.of(cut(system, server.id(), "z"), cut(system, server.id(), "m"));
        }
        ExtentId later = successor(former);
        store(LATER, later, 7, 6, 5, 4, 3);

        assertThat(restore()).isEmpty();
        for (GroupId sibling : siblings) {
            assertThat(restored.store(sibling).begin().get(ContentRows.EXTENTS, ContentRows.extent(later)))
                    .isNotNull();
        }
        for (GroupId each : restored.bucketGroups()) {
            assertThat(Relatives.read(restored.store(each).begin()).relatives())
                    .as("the relatives of group %s", each.value())
                    .allMatch(relative -> relative.newestMillis() >= later.birthMillis());
        }
    }

    @Test
    void theRecordOfRenamesIsRestored() throws Exception {
        group.execute(new RaiseGroupVersion(KnownVersions.RELEASE_0_4));
        store(COPIES, put("a", extent(COPIES)), 0, 1, 2);
        group.execute(new ObjectCommand.RenameObject(
                ref(bucket),
                "a",
                null,
                ObjectCondition.NONE,
                "z",
                ObjectCondition.NONE,
                Versioning.UNVERSIONED,
                TestGroup.OWNER,
                null));

        assertThat(restore()).isEmpty();
        assertThat(restored.store(TestGroup.GROUP).begin().all(BucketRows.PARTITIONS, new byte[0]))
                .extracting(StoredPartition::renames)
                .containsExactly(RenameUse.SEEN);
    }

    /** Cuts the first partition, and adds the child to the backup. */
    private GroupId cut(TestGroup system, NodeId server, String key) throws RefusedException {
        group.execute(new SplitCommand.BeginCut(ref(bucket), key));
        group.execute(new SplitCommand.CountCut(10));
        Fork fork =
                system.execute(new LayoutCommand.BeginSplit(TestGroup.GROUP)).cutting(bucket.id(), key);
        group.execute(new SplitCommand.ForkGroup(fork));
        String directory = directoryOf(fork.child());
        group.machine().checkpoint(directory);
        try (StoreResources resources = new StoreResources(8 << 20, 4 << 20)) {
            GroupMachine.open(fork.child(), directory, resources, MapListener.NONE, NodeVersions.NONE)
                    .close();
        }
        system.execute(new LayoutCommand.FinishSplit(fork, List.of(server)));
        group.execute(new SplitCommand.EndFork(fork.child(), true));
        bucket = system.ask(new BucketQuery.GetBucket("b")).bucket();
        groups.add(fork.child());
        return fork.child();
    }

    private Fork pause() throws RefusedException {
        Fork fork = new Fork(
                TestGroup.GROUP, new GroupId(100), new PartitionId(8), new PartitionId(9), List.of(bucket.id()), "");
        group.execute(new SplitCommand.ForkGroup(fork));
        return fork;
    }
}

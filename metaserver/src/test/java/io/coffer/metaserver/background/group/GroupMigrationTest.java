package io.coffer.metaserver.background.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.GroupId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.time.ManualTime;
import io.coffer.metaserver.background.MemoryCluster;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class GroupMigrationTest {
    private static final GroupId FIRST = new GroupId(1);
    private static final GroupId SECOND = new GroupId(2);
    private static final List<GroupId> BUCKET_GROUPS = List.of(FIRST, SECOND);

    @AutoClose
    private final MemoryCluster cluster = MemoryCluster.atFirstVersion(new ManualTime(1_800_000_000_000L), 2);

    private final MemoryMetadata metadata = cluster.metadata;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void anInterruptedMigrationLeavesAStoreThatWaitsAndCanBeRepeated(int passing) throws Exception {
        metadata.intercept(
                Interceptor.failing(new RefusedException(Refusal.NO_SPACE)).onceAfter(passing));

        assertThatThrownBy(() -> GroupMigration.run(cluster.calls(), BUCKET_GROUPS))
                .isInstanceOf(RefusedException.class);
        assertThat(metadata.version(GroupId.SYSTEM)).isEqualTo(KnownVersions.FIRST);

        assertThat(GroupMigration.run(cluster.calls(), BUCKET_GROUPS)).isEmpty();
        assertThat(List.of(GroupId.SYSTEM, FIRST, SECOND))
                .map(metadata::version)
                .containsOnly(KnownVersions.SERVED);
    }

    @Test
    void aGroupThatASplitHasPausedIsNamedAndFollowsLater() throws Exception {
        metadata.intercept(Interceptor.failing(new RefusedException(Refusal.SPLITTING))
                .when(call -> call.group().equals(FIRST)));

        assertThat(GroupMigration.run(cluster.calls(), BUCKET_GROUPS)).containsExactly(FIRST);
        assertThat(List.of(GroupId.SYSTEM, SECOND)).map(metadata::version).containsOnly(KnownVersions.SERVED);

        metadata.intercept(Interceptor.NONE);
        new GroupVersions(cluster.calls(), cluster.groups).run();
        assertThat(metadata.version(FIRST)).isEqualTo(KnownVersions.SERVED);
    }

    @Test
    void aSingleNodeIsNotMigratedWithoutOneOfItsGroups() {
        metadata.intercept(Interceptor.unavailable().when(call -> call.group().equals(SECOND)));

        assertThatThrownBy(() -> GroupMigration.runOnSingleNode(cluster.calls(), BUCKET_GROUPS))
                .isInstanceOf(MetadataUnavailableException.class);
        assertThat(metadata.version(GroupId.SYSTEM)).isEqualTo(KnownVersions.FIRST);
    }

    @Test
    void aSystemGroupThatDoesNotAnswerIsAFailure() {
        metadata.intercept(Interceptor.unavailable().when(call -> call.group().isSystem()));

        assertThatThrownBy(() -> GroupMigration.run(cluster.calls(), BUCKET_GROUPS))
                .isInstanceOf(MetadataUnavailableException.class);
    }

    @Test
    void aJobWaitsForTheMigration() throws Exception {
        AtomicInteger runs = new AtomicInteger();
        Step job = GroupMigration.after(cluster.calls(), () -> {
            runs.incrementAndGet();
            return Step.Progress.MORE;
        });

        assertThat(job.run()).isEqualTo(Step.Progress.DONE);
        assertThat(runs).hasValue(0);

        GroupMigration.run(cluster.calls(), BUCKET_GROUPS);
        assertThat(job.run()).isEqualTo(Step.Progress.MORE);
        metadata.forgetCalls();
        job.run();
        assertThat(runs).hasValue(2);
        assertThat(metadata.calls()).as("the version is not read again").isEmpty();
    }
}

package io.coffer.metaserver.background.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.time.ManualTime;
import io.coffer.metaserver.background.MemoryCluster;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class GroupVersionsTest {
    private static final GroupId FIRST = new GroupId(1);
    private static final GroupId SECOND = new GroupId(2);

    @AutoClose
    private final MemoryCluster cluster = MemoryCluster.atFirstVersion(new ManualTime(1_800_000_000_000L), 2);

    private final MemoryMetadata metadata = cluster.metadata;
    private final GroupVersions step = new GroupVersions(cluster.calls(), cluster.groups);

    @Test
    void eachGroupIsToldByItsLeader() throws Exception {
        step.run();
        assertThat(metadata.commands()).isEmpty();
        metadata.execute(new ClusterCommand.RaiseClusterVersion(2));
        cluster.leads = FIRST::equals;
        step.run();
        assertThat(List.of(FIRST, SECOND)).map(metadata::version).containsExactly(2, 1);
        cluster.leads = group -> true;
        step.run();
        assertThat(List.of(FIRST, SECOND)).map(metadata::version).containsExactly(2, 2);
        int told = metadata.commands().size();
        step.run();
        assertThat(metadata.commands()).as("nothing is said twice").hasSize(told);
    }

    @Test
    void onlyANewClusterBeginsWithTheNewestVersion() throws Exception {
        GroupVersions.begin(cluster.calls(), new KnownVersions(KnownVersions.FIRST, KnownVersions.FIRST));
        assertThat(metadata.version(GroupId.SYSTEM)).isEqualTo(1);
        metadata.execute(new ClusterCommand.InitializeCluster(new ClusterId(new UUID(1, 1))));
        GroupVersions.begin(cluster.calls(), KnownVersions.OWN);
        assertThat(metadata.version(GroupId.SYSTEM)).as("of one from before").isEqualTo(1);
        cluster.loseMetadata();
        GroupVersions.begin(cluster.calls(), KnownVersions.OWN);
        assertThat(metadata.version(GroupId.SYSTEM)).isEqualTo(KnownVersions.OWN.newest());
    }
}

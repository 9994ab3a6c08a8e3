package io.coffer.metaserver.state.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.cluster.ClusterCommand.RaiseClusterVersion;
import io.coffer.common.metadata.cluster.ClusterQuery.GetClusterId;
import io.coffer.common.metadata.cluster.RaiseGroupVersion;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.state.InvariantViolation;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterVersionRulesTest {
    @TempDir
    Path directory;

    @Test
    void theVersionRisesForGood() throws Exception {
        try (TestGroup group = TestGroup.system(directory)) {
            assertThat(group.machine().version()).isEqualTo(KnownVersions.FIRST);
            group.execute(new RaiseClusterVersion(2));
            group.execute(new RaiseClusterVersion(1));
            assertThat(group.ask(new GetClusterId()).version()).isEqualTo(2);
            group.restart();
            assertThat(group.machine().version()).isEqualTo(2);
            assertThat(group.ask(new GetClusterId()).version()).isEqualTo(2);
        }
    }

    @Test
    void aBucketGroupHasItsOwn() throws Exception {
        try (TestGroup group = TestGroup.bucket(directory)) {
            group.execute(new RaiseGroupVersion(2));
            assertThat(group.machine().version()).isEqualTo(2);
        }
    }

    /** Later entries in the log could mean anything. */
    @Test
    void aGroupStopsBeforeAVersionThatTheProgramDoesNotKnow() throws Exception {
        try (TestGroup group = TestGroup.bucket(directory)) {
            long applied = group.machine().applied().index();
            assertThatThrownBy(() -> group.execute(new RaiseGroupVersion(KnownVersions.OWN.newest() + 1)))
                    .isInstanceOf(InvariantViolation.class)
                    .hasMessageContaining("run a newer release");
            assertThat(group.machine().applied().index()).isEqualTo(applied);
            assertThat(group.machine().version()).isEqualTo(KnownVersions.FIRST);
        }
    }
}

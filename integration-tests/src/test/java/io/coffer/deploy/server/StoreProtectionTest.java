package io.coffer.deploy.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.time.WallClock;
import io.coffer.gateway.client.MetadataService;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Which scheme a store of one process has, from one start to the next. */
final class StoreProtectionTest {
    @AutoClose
    private final MemoryMetadata metadata = new MemoryMetadata(System::currentTimeMillis);

    private String start(String configured, int directories, boolean isNew) throws Exception {
        StoreProtection protection = new StoreProtection(metadata, configured, directories, isNew);
        protection.note();
        return protection.scheme().toString();
    }

    private void finishUpgrade() throws Exception {
        new MetadataService(metadata, WallClock.SYSTEM::now, ThreadLocalRandom::current, Duration.ofSeconds(10))
                .tell(new ClusterCommand.RaiseClusterVersion(KnownVersions.ERASURE_CODES));
    }

    @Test
    void aStoreOfCopiesGetsMoreOfThemButNoCode() throws Exception {
        assertThat(start("", 2, true)).isEqualTo("replica-2");
        assertThat(start("", 8, false)).isEqualTo("replica-3");
    }

    @Test
    void aCodeStaysUntilTheConfigurationNamesSomethingElse() throws Exception {
        assertThat(start("", 8, true)).isEqualTo("ec-4+2");
        assertThat(start("", 7, false)).isEqualTo("ec-4+2");
        assertThat(start("ec-4+2", 5, false)).isEqualTo("ec-4+2");
        assertThat(start("replica-3", 8, false)).isEqualTo("replica-3");
        assertThat(start("", 8, false)).isEqualTo("replica-3");
    }

    @Test
    void anExistingStoreGetsACodeOnlyAfterTheUpgradeAndWithEnoughDirectories() throws Exception {
        assertThatThrownBy(() -> start("ec-4+2", 6, false))
                .isInstanceOf(StartException.class)
                .hasMessageContaining("finish the upgrade");
        finishUpgrade();
        assertThatThrownBy(() -> start("ec-4+2", 5, false))
                .isInstanceOf(StartException.class)
                .hasMessageContaining("takes 6 directories");
        assertThat(start("ec-4+2", 6, false)).isEqualTo("ec-4+2");
        assertThat(start("", 6, false)).isEqualTo("ec-4+2");
    }
}

package io.coffer.deploy.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.io.FileSystem;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.seal.ClusterKey;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterKeyFileTest {
    private final ClusterKey key = ClusterKey.make(new SecureRandom());
    private final FileSystem keys = new CrashableFileSystem();
    private final FileSystem otherRole = new CrashableFileSystem();
    private final ClusterKeyFile file = new ClusterKeyFile(keys);

    /** A length of -1 stands for a missing file. */
    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 31, 32, 33})
    void aRunningRoleRepairsItsFileFromMemory(int length) throws Exception {
        if (length >= 0) {
            keys.replace(ClusterKey.FILE, new byte[length]);
        }
        file.repair(key);
        assertThat(ClusterKey.load(keys)).contains(key);
    }

    @Test
    void aStartTakesTheCopyOfTheHostsOtherRole() throws Exception {
        key.save(otherRole);
        assertThat(file.open(key::equals, List.of(otherRole), _ -> Optional.empty()))
                .isEqualTo(key);
        assertThat(ClusterKey.load(keys)).contains(key);
    }

    @Test
    void aStartAsksTheClusterIfThatCopyIsDamagedToo() throws Exception {
        keys.replace(ClusterKey.FILE, new byte[ClusterKey.BYTES]);
        otherRole.replace(ClusterKey.FILE, new byte[ClusterKey.BYTES]);
        assertThatThrownBy(() -> file.open(key::equals, List.of(otherRole), _ -> Optional.empty()))
                .hasMessageContaining("keys/cluster.key is damaged or missing");
        assertThat(ClusterKey.load(keys)).contains(ClusterKey.of(new byte[ClusterKey.BYTES]));

        assertThat(file.open(key::equals, List.of(otherRole), _ -> Optional.of(key)))
                .isEqualTo(key);
        assertThat(ClusterKey.load(keys)).contains(key);
    }
}

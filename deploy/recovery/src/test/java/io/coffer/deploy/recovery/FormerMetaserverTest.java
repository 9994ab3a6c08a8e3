package io.coffer.deploy.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.rpc.NodeIdentity;
import io.coffer.common.seal.ClusterKey;
import io.coffer.deploy.config.NodeConfig;
import io.coffer.deploy.node.MetaserverProcess;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FormerMetaserverTest {
    @Test
    void theMetadataComeBackWithTheirOwnKeyWhoseCopyIsOverwritten(@TempDir Path directory) throws Exception {
        NodeConfig defaults = new NodeConfig();
        NodeConfig config = new NodeConfig(
                "meta", "s/r/h", directory.toString(), defaults.metaservers(), "", "", defaults.trustedNetworks());
        ClusterKey older = ClusterKey.make(new SecureRandom());
        ClusterKey own = older.with(ClusterKey.make(new SecureRandom())).sealingWithNewest();
        // This is the state after the retirement and an installation that has stored only the key of an older backup.
        Path former = Files.createDirectories(directory.resolve(MetaserverProcess.FORMER + 1));
        Files.createDirectory(former.resolve(MetaserverProcess.META));
        Files.writeString(former.resolve(NodeIdentity.FILE), "identity");
        Files.write(former.resolve(ClusterKey.FILE), own.bytes());
        config.keys().createDirectories("");
        older.save(config.keys());

        try (InputStream copy = Files.newInputStream(former.resolve(ClusterKey.FILE))) {
            assertThat(new FormerMetaserver(config, _ -> {}).putBack()).isTrue();
            assertThat(ClusterKey.load(config.keys())).contains(own);
            assertThat(copy.readAllBytes()).containsOnly(0);
        }
        assertThat(former).doesNotExist();
    }
}

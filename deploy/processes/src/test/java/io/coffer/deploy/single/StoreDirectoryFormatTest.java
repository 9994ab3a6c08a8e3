package io.coffer.deploy.single;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.ClusterId;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.seal.ClusterKey;
import io.coffer.deploy.config.RootCredentials;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of docs/internals/formats/store-directory.md that a store has beside its disks and metadata. */
final class StoreDirectoryFormatTest {
    private static final String STORE = """
            coffer-store: 1
            cluster: 00112233-4455-6677-8899-aabbccddeeff
            node: 01234567-89ab-cdef-0123-456789abcdef
            """;
    private static final StoreDirectory.Identity IDENTITY = new StoreDirectory.Identity(
            ClusterId.parse("00112233-4455-6677-8899-aabbccddeeff"),
            NodeId.parse("01234567-89ab-cdef-0123-456789abcdef"));

    @TempDir
    private Path directory;

    @Test
    void theStoreSaysWhoItIs() throws Exception {
        StoreDirectory.at(directory.toString()).write(IDENTITY);
        assertThat(directory.resolve("store")).hasContent(STORE);
        assertThat(StoreDirectory.at(directory.toString()).identity()).contains(IDENTITY);
    }

    @Test
    void theRootKeyPairIsText() throws Exception {
        Files.writeString(directory.resolve("root"), "access-key: ROOT\nsecret-key: of-this-test\n");
        RootCredentials kept = RootCredentials.find(Map.of(), RealFileSystem.at(directory), new SecureRandom());
        assertThat(kept.accessKey()).isEqualTo("ROOT");
        assertThat(kept.secretKey()).isEqualTo("of-this-test");

        Files.delete(directory.resolve("root"));
        RootCredentials made = RootCredentials.find(Map.of(), RealFileSystem.at(directory), new SecureRandom());
        assertThat(directory.resolve("root"))
                .hasContent("access-key: " + made.accessKey() + "\nsecret-key: " + made.secretKey() + "\n");
    }

    @Test
    void theClusterKeyIsItsBytes() throws Exception {
        byte[] bytes = new byte[ClusterKey.BYTES];
        bytes[3] = 7;
        ClusterKey.of(bytes).save(RealFileSystem.at(directory));
        assertThat(directory.resolve("cluster.key")).hasBinaryContent(bytes);
    }
}

package io.coffer.deploy.declared;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AppliedItemsFormatTest {
    private static final String GOLDEN = "8445324500d258c5b48dd1443c900f7888dd5f27d5117854b48dd1443c900f78"
            + "942e22841d9c1b5fb48dd1443c900f78b3b83ff3efa470e70000000000000000"
            + "e700976b3ea389c0b48dd1443c900f7819426841fc686a4de2853ca4c4784a92"
            + "28de7357e2edf598b48dd1443c900f7836c87a4df3715107b48dd1443c900f78";

    @Test
    void aStoredRecordStillCoversItsFile(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("state.yaml"), """
                buckets: [{name: photos, versioning: true}]
                groups: [{name: staff}]
                users: [{name: ann, groups: [staff], policies: [readonly], keys: [{access-key: ANN, secret: first-secret}]}]
                """);
        ByteBuffer stored = ByteBuffer.wrap(HexFormat.of().parseHex(GOLDEN));
        AppliedItems applied = AppliedItems.decode(stored.duplicate());
        StateFile state = StateFile.read(file.toString(), Map.of());

        assertThat(applied.encode()).isEqualTo(stored);
        assertThat(state.isSettled(applied, new AppliedItems.Hashes(new byte[32])))
                .isTrue();
        assertThat(state.isSettled(applied, new AppliedItems.Hashes(new byte[] {1})))
                .as("secrets are hashed with the cluster key")
                .isFalse();
    }
}

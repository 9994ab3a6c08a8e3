package io.coffer.deploy.share;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** docs/internals/formats/share.md. */
final class ShareConfigFormatTest {
    private static final String FILE = """
            # A share, with its secret key. Restart coffer-share after a change. See docs/use/shares.md.
            endpoint: "https://s3.example.com"
            region: "us-east-1"
            ca-file: ""
            bucket: "office"
            prefix: "scans"
            access-key: "KEY"
            secret-key: "secret"
            read-only: false
            smb-users: []
            nfs-clients: ["192.0.2.0/24"]
            export-id: 7
            """;

    private final ShareConfig share = new ShareConfig(
            "https://s3.example.com",
            "us-east-1",
            "",
            "office",
            "scans",
            "KEY",
            "secret",
            false,
            List.of(),
            List.of("192.0.2.0/24"),
            7);

    @Test
    void theFileHasTheLinesOfThePage(@TempDir Path directory) throws Exception {
        Files.writeString(directory.resolve("scans.yaml"), FILE);

        assertThat(share.yaml()).isEqualTo(FILE);
        assertThat(ShareConfig.loadAll(directory)).isEqualTo(Map.of("scans", share));
        assertThat(share.export("scans").identity()).isEqualTo("7 office/scans");
    }

    @Test
    void aShareWithoutUsersIsNotInSambasFile() {
        assertThat(Daemon.SAMBA.configuration(Map.of("scans", share), new StateDirectory(Path.of("/state")), 90))
                .doesNotContain("scans");
    }
}

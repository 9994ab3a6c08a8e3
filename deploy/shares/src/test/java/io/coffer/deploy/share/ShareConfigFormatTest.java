package io.coffer.deploy.share;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
            7,
            Optional.empty());

    @Test
    void theFileHasTheLinesOfThePage(@TempDir Path directory) throws Exception {
        Files.writeString(directory.resolve("scans.yaml"), FILE);

        assertThat(share.yaml()).isEqualTo(FILE);
        assertThat(ShareConfig.loadAll(directory)).isEqualTo(Map.of("scans", share));
        assertThat(share.export("scans").identity()).isEqualTo("7 office/scans");
    }

    @Test
    void theFilesOfADomainAndOfItsShareHaveTheLinesOfThePage(@TempDir Path directory) throws Exception {
        String member = """
                # Written by 'coffer share join'. See docs/use/shares.md.
                realm: "EXAMPLE.ORG"
                workgroup: "EXAMPLE"
                computer: "FILES"
                sid: "S-1-5-21-1-2-3"
                """;
        String personal = FILE.replace("\"192.0.2.0/24\"", "") + "domain: \"EXAMPLE.ORG\"\n";
        Files.writeString(directory.resolve("domain.conf"), member);
        Files.writeString(directory.resolve("scans.yaml"), personal);

        Domain domain = Domain.load(directory).orElseThrow();
        assertThat(domain.yaml()).isEqualTo(member);
        assertThat(domain.sidOf(1_000_001_104)).contains("S-1-5-21-1-2-3-1104");
        assertThat(domain.sidOf(999_000_001)).isEmpty();
        assertThat(ShareConfig.loadAll(directory).get("scans").yaml()).isEqualTo(personal);
    }

    @Test
    void aShareWithoutUsersIsNotInSambasFile() {
        assertThat(Daemon.SAMBA.configuration(
                        Map.of("scans", share), Optional.empty(), new StateDirectory(Path.of("/state")), 90))
                .doesNotContain("scans");
    }
}

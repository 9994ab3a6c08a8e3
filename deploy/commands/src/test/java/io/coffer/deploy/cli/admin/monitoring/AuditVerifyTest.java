package io.coffer.deploy.cli.admin.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.io.RealFileSystem;
import io.coffer.deploy.cli.admin.AdminCommandFixture;
import io.coffer.deploy.config.AuditConfig;
import io.coffer.deploy.config.OutboundConfig;
import io.coffer.deploy.role.AuditDestinations;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.audit.AuditTrail;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditVerifyTest extends AdminCommandFixture {
    @Test
    void readsCopiesAsTheyWereSavedAndFailsForGapsAndUnreadableFiles(@TempDir Path directory) throws Exception {
        try (AuditTrail trail = AuditDestinations.start(
                new AuditConfig(),
                new OutboundConfig(),
                "gw-1",
                RealFileSystem.at(directory.toString()),
                InstantSource.system())) {
            for (int i = 0; i < 3; i++) {
                trail.record(AuditEvent.begin(AuditEvent.Api.IAM, "1", i, InetSocketAddress.createUnresolved("", 0))
                        .target("Jürgen")
                        .succeeded(200));
            }
        }
        List<String> lines = Files.readAllLines(directory.resolve("audit/changes.log"));
        String first = Files.writeString(directory.resolve("first"), "\uFEFF" + lines.get(0) + "\r\n")
                .toString();
        String third = Files.writeString(directory.resolve("third"), "\uFEFF" + lines.get(2), StandardCharsets.UTF_16LE)
                .toString();
        Path second = directory.resolve("second");
        try (OutputStream packed = new GZIPOutputStream(Files.newOutputStream(second))) {
            packed.write(lines.get(1).getBytes(StandardCharsets.UTF_8));
        }
        assertThat(run("audit", "verify", third, first, second.toString())).isZero();
        assertThat(out.toString())
                .containsPattern("gw-1 +changes +\\w+ +1 +3 +3")
                .contains("No gaps or changes");

        Files.write(second, Arrays.copyOf(Files.readAllBytes(second), 30));
        assertThat(run("audit", "verify", "--json", third, first, second.toString(), first + "x"))
                .isOne();
        assertThat(out.toString())
                .contains("\"problemCount\":3", "lack record 2", "second cannot be read", "there is no file");
        assertThat(run("audit", "verify", directory.toString())).isOne();
        assertThat(out.toString()).contains(directory + "/*", "Give the original lines");
    }
}

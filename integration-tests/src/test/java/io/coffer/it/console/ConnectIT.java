package io.coffer.it.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.options.AriaRole;
import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.sftp.SftpStore;
import io.coffer.it.store.Store;
import io.coffer.it.swift.SwiftStore;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/** The lines that the console gives for Swift and SFTP work as they stand, once the key is filled in. */
@OwnStore
@Tag(Suite.CONSOLE)
final class ConnectIT {
    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    @TempDir
    Path directory;

    @Test
    void theLinesOfABucketReachItInEveryProtocol() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/swift")), "needs python3-swiftclient");
        Map<String, String> settings = new HashMap<>(SwiftStore.ON);
        settings.putAll(SftpStore.ON);
        try (StoreProcess process = StoreProcess.start(List.of(directory.resolve("store")), settings);
                Store store =
                        new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
                Console console = CHROMIUM.open(process.admin())) {
            store.s3().createBucket(create -> create.bucket("photos"));
            store.s3().putObject(put -> put.bucket("photos").key("cat.jpg"), RequestBody.fromString("cat"));
            console.signIn(StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY).go("/buckets/photos");
            console.link("Connect").click();

            assertThat(run(lines(console, "Swift"))).isEqualTo("cat.jpg\n");
            String options =
                    "sftp -F /dev/null -o UserKnownHostsFile=/dev/null -o StrictHostKeyChecking=no -o PubkeyAuthentication=no ";
            assertThat(run("echo ls | " + lines(console, "SFTP").replaceFirst("^sftp ", options)))
                    .contains("cat.jpg");
            assertThat(lines(console, "SMB/NFS")).contains("--endpoint " + process.s3(), "--bucket photos");
        }
    }

    private static String lines(Console console, String program) {
        console.find(AriaRole.TAB, program).click();
        String text = console.find(AriaRole.FIGURE, program).innerText().strip();
        console.assertAccessible();
        return text.replace("YOUR_ACCESS_KEY", StoreProcess.ACCESS_KEY)
                .replace("YOUR_SECRET_KEY", StoreProcess.SECRET_KEY);
    }

    private String run(String script) throws Exception {
        Path password =
                Files.writeString(directory.resolve("password"), "#!/bin/sh\necho '" + StoreProcess.SECRET_KEY + "'\n");
        assertThat(password.toFile().setExecutable(true)).isTrue();
        ProcessBuilder shell = new ProcessBuilder("timeout", "60", "sh", "-ec", script).redirectErrorStream(true);
        shell.environment().clear();
        shell.environment()
                .putAll(Map.of(
                        "PATH", "/usr/bin:/bin", "SSH_ASKPASS", password.toString(), "SSH_ASKPASS_REQUIRE", "force"));
        Process running = shell.start();
        String output = new String(running.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(running.waitFor()).as(output).isZero();
        return output;
    }
}

package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import io.coffer.common.suite.Suite;
import io.coffer.it.AdminInterface;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import tools.jackson.databind.JsonNode;

/** The operator's first page, at a store of three directories. */
@OwnStore
@Tag(Suite.CONSOLE)
final class OverviewIT {
    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    private final SeparateDrives drives = new SeparateDrives();

    @AfterEach
    void unmount() throws IOException {
        drives.close();
    }

    @Test
    void theHistorySurvivesARestartAndAnAlarmLeadsToItsDisk(@TempDir Path temp) throws Exception {
        List<Path> directories = drives.mount(temp, 3);
        try (StoreProcess store = StoreProcess.start(directories);
                S3Client s3 = clientOf(store)) {
            s3.createBucket(request -> request.bucket("photos"));
            s3.putObject(request -> request.bucket("photos").key("a"), RequestBody.fromBytes(new byte[100_000]));
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(alarms(store)).isEmpty());
            store.stop();
        }
        Files.move(directories.getLast(), directories.getLast().resolveSibling("unmounted"));

        try (StoreProcess store = StoreProcess.start(directories);
                Console console = CHROMIUM.open(store.admin())) {
            console.signIn(StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY).go("/buckets");
            console.page().getByLabel("Cluster: ").click();
            Locator missing = console.find(AriaRole.REGION, "Alarms")
                    .getByRole(AriaRole.LISTITEM)
                    .filter(new Locator.FilterOptions().setHasText("Disk missing"));
            assertThat(missing).containsText(directories.getLast().toString());
            assertThat(console.find(AriaRole.REGION, "State of the store")).containsText("1 of 2 may fail");
            assertThat(console.find(AriaRole.REGION, "Transfer").locator("canvas"))
                    .isVisible();
            console.assertAccessible();

            console.go("/overview?last=397d&view=table");
            assertThat(console.find(AriaRole.TABLE, "History"))
                    .containsText(Pattern.compile("In [1-9][0-9.]*\\s(Ki)?B/s"));
            console.assertAccessible();

            JsonNode alarm = alarms(store)
                    .valueStream()
                    .filter(one -> one.path("kind").asString().equals("DISK_MISSING"))
                    .findFirst()
                    .orElseThrow();
            assertThat(missing)
                    .containsText("Mount it again. If it is broken, put in a new drive, and run coffer disk add");
            missing.getByRole(AriaRole.LINK).last().click();
            assertThat(console.page().url())
                    .endsWith("#/hardware?disk=" + alarm.path("diskId").asString());

            console.go("/overview").link("Replace the disk").click();
            assertThat(console.button("Declare the old disk lost")).isVisible();
            console.assertAccessible();
            console.button("Cancel").click();
            console.go("/hardware?do=replace-disk");
            assertThat(console.button("Declare the old disk lost")).isVisible();
            console.button("Cancel").click();

            console.go("/overview").link("Schedule metadata backups").waitFor();
            assertThat(console.text("coffer admin backup schedule")).isHidden();
            console.link("Schedule metadata backups").click();
            assertThat(console.field("Backup location")).isVisible();
        }
    }

    private static JsonNode alarms(StoreProcess store) throws IOException {
        return AdminInterface.status(store.admin()).path("alarms");
    }

    private static S3Client clientOf(StoreProcess store) {
        return S3Client.builder()
                .endpointOverride(store.s3())
                .forcePathStyle(true)
                .region(Region.US_EAST_1)
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .credentialsProvider(() -> AwsBasicCredentials.create(StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY))
                .build();
    }
}

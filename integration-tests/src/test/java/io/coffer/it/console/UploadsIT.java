package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.RequestOptions;
import io.coffer.common.suite.Suite;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Uploads through the browser, under the faults that they must survive. */
@ExtendWith(StoreExtension.class)
@Tag(Suite.CONSOLE)
final class UploadsIT {
    private static final int PART_MIB = 8;
    private static final Pattern COMPLETION = Pattern.compile("\\?uploadId=[^&]*&x-coffer-key=");

    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    private final Store store;
    private final Path directory;
    private final String bucket;

    UploadsIT(Store store, @TempDir Path directory) {
        this.store = store;
        this.directory = directory;
        this.bucket = store.newBucket();
    }

    @Test
    void aLargeFileSurvivesACutAndALostAnswerBehindNginx() throws Exception {
        int mebibytes = Integer.getInteger("coffer.upload.mebibytes", 100);
        Path file = randomFile("film.mp4", mebibytes);
        try (Nginx nginx = nginx("client_max_body_size 0;");
                Console console = behind(nginx)) {
            once(console, part(mebibytes / PART_MIB / 2), route -> {
                nginx.kill();
                route.resume();
            });
            once(console, COMPLETION, route -> {
                assertThat(route.fetch().text()).contains("<CompleteMultipartUploadResult");
                route.abort();
            });
            choose(console, "Files", file);
            var patiently = new Locator.WaitForOptions().setTimeout(60_000 + 200.0 * mebibytes);
            console.text("Waiting for the server").waitFor(patiently);
            console.assertAccessible();
            nginx.restart();
            console.text("1 file uploaded").waitFor(patiently);
            assertThat(console.row("film.mp4")).isVisible();
        }
        assertStored("film.mp4", file);
        assertThat(store.s3()
                        .headObject(head -> head.bucket(bucket).key("film.mp4"))
                        .contentType())
                .isEqualTo("video/mp4");
    }

    @Test
    void aProxysBodyLimitIsNamedAndTheFailureLeavesNoParts() throws Exception {
        try (Nginx nginx = nginx("");
                Console console = behind(nginx)) {
            choose(console, "Files", randomFile("large.bin", 9));
            assertThat(console.text("client_max_body_size")).isVisible();
            console.assertAccessible();
            assertThat(unfinishedUploads()).isZero();
            assertThat(console.page().workers())
                    .isNotEmpty()
                    .allSatisfy(worker ->
                            assertThat(worker.url()).startsWith(nginx.console().toString()));
        }
    }

    @Test
    void aQuotaRefusesInPlainWordsBeforeTheStartOrOnTheWay() throws Exception {
        store.s3().putObject(put -> put.bucket(bucket).key("same.bin"), RequestBody.fromBytes(new byte[2 << 20]));
        limitTo(3);
        try (Console console = open()) {
            choose(console, "Files", randomFile("same.bin", 2));
            console.button("Replace").click();
            assertThat(console.text("1 file uploaded")).hasText("1 file uploaded");

            List<String> methods = new ArrayList<>();
            console.page().onRequest(request -> methods.add(request.method()));
            choose(console, "Files", randomFile("large.bin", 17));
            assertThat(console.text("This file needs 17 MiB, but the quota leaves only 1 MiB."))
                    .isVisible();
            assertThat(methods).doesNotContain("PUT", "POST");

            limitTo(20);
            once(console, Pattern.compile("uploads=&x-coffer-key"), route -> {
                limitTo(12);
                route.resume();
            });
            console.button("Try again").click();
            assertThat(console.text("The quota has no room for this file.")).isVisible();
            assertThat(unfinishedUploads()).isZero();
        }
    }

    @Test
    void largeReplacementsNeedOnlyTheRoomThatTheyAdd() throws Exception {
        Path folder = Files.createDirectory(directory.resolve("disks"));
        List<String> keys = List.of("disks/a.img", "disks/b.img");
        for (String key : keys) {
            store.s3().putObject(put -> put.bucket(bucket).key(key), RequestBody.fromBytes(new byte[14 << 20]));
            randomFile(key, 9);
        }
        limitTo(28);
        try (Console console = open()) {
            choose(console, "Folder", folder);
            console.button("Replace").click();
            assertThat(console.text("2 files uploaded")).hasText("2 files uploaded");
            for (String key : keys) {
                assertStored(key, directory.resolve(key));
            }

            console.go("/buckets/" + bucket + "?prefix=disks/");
            choose(console, "Files", randomFile("a.img", 20));
            console.button("Replace").click();
            assertThat(console.text("This file needs 20 MiB, but the quota leaves only 19 MiB."))
                    .isVisible();
        }
    }

    @Test
    void aFileWaitsForTheRoomThatAReplacementFrees() throws Exception {
        store.s3().putObject(put -> put.bucket(bucket).key("old.img"), RequestBody.fromBytes(new byte[20 << 20]));
        limitTo(30);
        try (Console console = open()) {
            Page page = console.page();
            List<Route> held = new ArrayList<>();
            page.route(COMPLETION, route -> {
                if (held.isEmpty()) {
                    held.add(route);
                } else {
                    route.resume();
                }
            });
            choose(console, "Files", randomFile("old.img", 9));
            console.button("Replace").click();
            page.waitForCondition(() -> !held.isEmpty());
            Path added = randomFile("new.img", 12);
            page.waitForResponse(Pattern.compile("own-buckets.*limit=1&"), () -> choose(console, "Files", added))
                    .finished();
            held.getFirst().resume();
            assertThat(console.text("2 files uploaded")).hasText("2 files uploaded");
        }
    }

    private void limitTo(int mebibytes) {
        assertThat(store.admin("PUT", "/v1/buckets/" + bucket + "/quota")
                        .body("{\"bytes\":" + (mebibytes << 20) + "}")
                        .send()
                        .status())
                .isEqualTo(200);
    }

    @Test
    void cancellingOrDiscardingAfterAReloadDeletesTheParts() throws Exception {
        Path file = randomFile("left.bin", 9);
        try (Console console = open()) {
            Page page = console.page();
            page.route(part(2), _ -> {});
            page.waitForResponse(part(1), () -> choose(console, "Files", file));
            console.button("Cancel left.bin").click();
            page.waitForCondition(() -> unfinishedUploads() == 0);

            page.waitForResponse(part(1), () -> choose(console, "Files", file));
            page.onDialog(warning -> warning.accept());
            page.reload();
            assertThat(console.text("“left.bin” is unfinished")).isVisible();
            assertThat(unfinishedUploads()).isOne();
            console.button("Discard").click();
            assertThat(console.button("Discard")).isHidden();
            assertThat(unfinishedUploads()).isZero();
        }
    }

    @Test
    void thePageHashesIfNoWorkerLoads() throws Exception {
        Path file = randomFile("plain.bin", 2);
        try (Console console = open()) {
            console.page().context().route(Pattern.compile("md5Worker"), Route::abort);
            choose(console, "Files", file);
            assertThat(console.text("1 file uploaded")).isVisible();
        }
        assertStored("plain.bin", file);
    }

    @Test
    void anUploadWaitsForANewSignIn() throws Exception {
        Path file = randomFile("report.bin", 17);
        try (Console console = open()) {
            once(console, part(2), route -> {
                var asPage = RequestOptions.create().setHeader("X-Coffer-Session", "cookie");
                assertThat(console.page().request().delete(store.adminEndpoint() + "/v1/session", asPage))
                        .isOK();
                route.resume();
            });
            choose(console, "Files", file);
            assertThat(console.text("Your session has ended")).isVisible();
            console.field("Access key").fill(store.accessKey());
            console.field("Secret key").fill(store.secretKey());
            console.button("Sign in").click();
            assertThat(console.text("1 file uploaded")).isVisible();
        }
        assertStored("report.bin", file);
    }

    @Test
    void aStalledRequestIsRepeated() throws Exception {
        Path file = randomFile("stalled.bin", 1);
        try (Console console = open()) {
            Page page = console.page();
            page.clock().install();
            List<Route> unanswered = new ArrayList<>();
            page.route(Pattern.compile("stalled.bin"), route -> {
                if (unanswered.isEmpty()) {
                    unanswered.add(route);
                } else {
                    route.resume();
                }
            });
            choose(console, "Files", file);
            page.waitForCondition(() -> !unanswered.isEmpty());
            page.clock().fastForward("01:00");
            assertThat(console.text("1 file uploaded")).isVisible();
        }
        assertStored("stalled.bin", file);
    }

    @Test
    void aProxysOwnPageDoesNotCountAsAnUpload() throws Exception {
        Path file = randomFile("diverted.bin", 1);
        try (Console console = open()) {
            var signInPage = new Route.FulfillOptions().setBody("<html>Sign in</html>");
            once(console, Pattern.compile("diverted.bin"), route -> route.fulfill(signInPage));
            choose(console, "Files", file);
            assertThat(console.text("1 file uploaded")).isVisible();
        }
        assertStored("diverted.bin", file);
    }

    @Test
    void afterAReloadOnlyMissingAndChangedPartsAreSent() throws Exception {
        store.s3().putBucketVersioning(put -> put.bucket(bucket).versioningConfiguration(to -> to.status("Enabled")));
        store.s3()
                .putObjectLockConfiguration(put -> put.bucket(bucket)
                        .objectLockConfiguration(lock -> lock.objectLockEnabled("Enabled")
                                .rule(rule -> rule.defaultRetention(
                                        kept -> kept.mode("GOVERNANCE").days(1)))));
        Path file = randomFile("disk.img", 3 * PART_MIB + 1);
        List<String> seen = new ArrayList<>();
        try (Console console = open()) {
            Page page = console.page();
            page.route(part(4), _ -> {});
            choose(console, "Files", file);
            page.waitForCondition(() -> page.evaluate("JSON.stringify(localStorage).split('etag').length - 1")
                    .equals(3));
            page.onDialog(warning -> {
                seen.add(warning.type());
                warning.accept();
            });
            page.reload();
            page.unrouteAll();

            byte[] changed = Files.readAllBytes(file);
            changed[(PART_MIB + 1) << 20]++;
            FileTime modified = Files.getLastModifiedTime(file);
            Files.setLastModifiedTime(Files.write(file, changed), modified);
            page.onRequest(request -> Pattern.compile("partNumber=\\d+")
                    .matcher(request.url())
                    .results()
                    .forEach(found -> seen.add(found.group())));
            choose(console, "Files", file);
            assertThat(console.text("1 file uploaded")).isVisible();
        }
        assertThat(seen).containsExactlyInAnyOrder("beforeunload", "partNumber=2", "partNumber=4");
        assertStored("disk.img", file);
    }

    @Test
    void aFolderKeepsItsNamesAndReplacesNothingUnasked() throws Exception {
        Path folder = directory.resolve("trip");
        Files.createDirectories(folder.resolve("sub"));
        Path odd = Files.writeString(folder.resolve("sub/50% a+b #1.txt"), "odd");
        Path notes = Files.writeString(folder.resolve("notes.md"), "new");
        Files.writeString(folder.resolve("empty"), "");
        store.s3().putObject(put -> put.bucket(bucket).key("про/trip/notes.md"), RequestBody.fromString("old"));
        try (Console console = CHROMIUM.signedIn(store).go("/buckets/" + bucket + "?prefix=про/")) {
            choose(console, "Folder", folder);
            assertThat(console.text("2 of 3 files uploaded")).isVisible();
            console.assertAccessible();
            assertThat(console.text("a replaced file cannot be restored")).isVisible();
            assertThat(console.find(AriaRole.REGION, "Uploads")).containsText("leaves out empty folders");
            console.button("Skip").click();
            assertThat(console.text("1 skipped")).isVisible();
            assertThat(store.s3()
                            .getObjectAsBytes(get -> get.bucket(bucket).key("про/trip/notes.md"))
                            .asUtf8String())
                    .isEqualTo("old");

            assertThat(store.admin("PUT", "/v1/buckets/" + bucket + "/window")
                            .body("{\"length\":\"1d\"}")
                            .send()
                            .status())
                    .isEqualTo(200);
            choose(console, "Folder", folder);
            assertThat(console.text("1 file already exists")).isVisible();
            assertThat(console.text("The recovery window keeps the data")).isVisible();
            console.button("Replace").click();
            assertThat(console.text("3 files uploaded")).hasText("3 files uploaded");
        }
        assertThat(store.s3().listObjectsV2(list -> list.bucket(bucket)).contents())
                .extracting(S3Object::key)
                .containsExactly("про/trip/empty", "про/trip/notes.md", "про/trip/sub/50% a+b #1.txt");
        assertStored("про/trip/notes.md", notes);
        assertStored("про/trip/sub/50% a+b #1.txt", odd);
    }

    @Test
    void aDroppedFolderKeepsItsEmptyFolders() throws Exception {
        Files.createDirectories(directory.resolve("trip/later"));
        try (Console console = open()) {
            console.text("This bucket is empty").waitFor();
            console.button("Upload").waitFor();
            CDPSession browser = console.page().context().newCDPSession(console.page());
            for (String type : List.of("dragEnter", "dragOver", "drop")) {
                String event = "{'type':'%s','x':600,'y':400,'data':{'items':[],'files':['%s'],'dragOperationsMask':1}}"
                        .formatted(type, directory.resolve("trip"));
                browser.send(
                        "Input.dispatchDragEvent", JsonParser.parseString(event).getAsJsonObject());
            }
            console.link("trip/").click();
            assertThat(console.link("later/")).isVisible();
        }
    }

    private Console open() {
        return CHROMIUM.signedIn(store).go("/buckets/" + bucket);
    }

    private Nginx nginx(String directives) throws IOException {
        return new Nginx(directory.resolve("nginx"), List.of(store.adminEndpoint()), directives);
    }

    private Console behind(Nginx nginx) {
        return CHROMIUM.open(nginx.console())
                .signIn(store.accessKey(), store.secretKey())
                .go("/buckets/" + bucket);
    }

    private static Pattern part(int number) {
        return Pattern.compile("partNumber=" + number + "&");
    }

    private static void once(Console console, Pattern url, Consumer<Route> fault) {
        console.page().route(url, fault, new Page.RouteOptions().setTimes(1));
    }

    private static void choose(Console console, String item, Path chosen) {
        console.button("Upload").click();
        console.page()
                .waitForFileChooser(console.find(AriaRole.MENUITEM, item)::click)
                .setFiles(chosen);
    }

    private Path randomFile(String name, int mebibytes) throws IOException {
        Path file = directory.resolve(name);
        Random random = new Random(1);
        byte[] block = new byte[1 << 20];
        try (OutputStream out = Files.newOutputStream(file)) {
            for (int i = 0; i < mebibytes; i++) {
                random.nextBytes(block);
                out.write(block);
            }
        }
        return file;
    }

    private void assertStored(String key, Path file) throws IOException {
        Path copy = directory.resolve("copy");
        Files.deleteIfExists(copy);
        store.s3().getObject(get -> get.bucket(bucket).key(key), copy);
        assertThat(Files.mismatch(file, copy)).isEqualTo(-1);
        assertThat(unfinishedUploads()).isZero();
    }

    private int unfinishedUploads() {
        return store.s3()
                .listMultipartUploads(list -> list.bucket(bucket))
                .uploads()
                .size();
    }
}

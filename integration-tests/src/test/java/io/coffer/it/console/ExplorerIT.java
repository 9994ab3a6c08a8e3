package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Request;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import com.microsoft.playwright.options.KeyboardModifier;
import com.microsoft.playwright.options.LoadState;
import io.coffer.common.suite.Suite;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.EncodingType;
import software.amazon.awssdk.services.s3.model.S3Object;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** People find, open, move, delete and restore files in the console. */
@ExtendWith(StoreExtension.class)
@Tag(Suite.CONSOLE)
class ExplorerIT {
    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    private final Store store;
    private final String bucket;

    ExplorerIT(Store store) {
        this.store = store;
        this.bucket = store.newBucket();
    }

    @Test
    void theNewestFileOfALargeFolderIsFoundAndOpeningItCostsOneListing() {
        try (ForkJoinPool writers = new ForkJoinPool(16)) {
            writers.submit(() -> IntStream.range(0, 2100).parallel().forEach(n -> put("large/%04d".formatted(n), "")))
                    .join();
        }
        put("small/one", "");
        // Listings give whole seconds.
        do {
            put("large/today", "the newest");
        } while (!modified("large/today").isAfter(modified("small/one")));
        try (Console console = CHROMIUM.signedIn(store).go("/buckets/" + bucket)) {
            List<String> small = listingsOfOpening(console, "small/", "one");
            console.link(bucket).click();
            List<String> large = listingsOfOpening(console, "large/", "0000");
            assertThat(large).hasSize(1).isEqualTo(small);

            console.page().keyboard().press("End");
            assertThat(console.link("0999")).isVisible();
            assertThat(console.text("2,000 shown")).isVisible();
            console.page().keyboard().press("Home");
            console.button("Sort by Size").click();
            assertThat(console.text("Only the first 2,000 names are sorted")).isVisible();
            console.button("Sort by Modified").click();
            console.button("Scan the whole folder").click();
            assertThat(console.text("Sorted all 2,101 files")).isVisible();
            assertThat(console.page().locator("tbody a").first()).hasText("today");
            console.assertAccessible();

            console.button("Sort by Name").click();
            console.field("Search by prefix").fill("209");
            assertThat(console.text("paths that begin with “large/209”")).isVisible();
            assertThat(console.page().locator("tbody a")).hasCount(10);
        }
    }

    /** The listings that are requested until a file of the folder is shown, without the folder's name. */
    private static List<String> listingsOfOpening(Console console, String folder, String file) {
        List<String> urls = new ArrayList<>();
        Consumer<Request> note = request -> urls.add(request.url().replace(folder.replace("/", "%2F"), ""));
        console.link(folder).waitFor();
        console.page().onRequest(note);
        console.link(folder).click();
        console.link(file).waitFor();
        console.page().offRequest(note);
        return urls.stream().filter(url -> url.contains("prefix=")).toList();
    }

    @Test
    void oddNamesAreUploadedPreviewedDownloadedAndDeleted() throws IOException {
        String odd = "50% a+b #1.txt";
        // The explorer reads files also where S3 refuses to.
        store.admin("PATCH", "/v1/buckets/" + bucket + "/profile")
                .body("{\"switches\":{\"s3.access-mode\":\"cdn-origin\"}}")
                .send();
        try (Console console = CHROMIUM.signedIn(store).go("/buckets/" + bucket)) {
            console.button("New folder").click();
            console.field("Name").fill("//про");
            assertThat(console.text("Read as “про”")).isVisible();
            console.button("Create").click();
            console.link("про/").click();
            assertThat(console.text("This folder is empty")).isVisible();
            console.page()
                    .locator("input[type=file]:not([webkitdirectory])")
                    .first()
                    .setInputFiles(new FilePayload(odd, "text/plain", "half".getBytes(StandardCharsets.UTF_8)));
            console.link(odd).click();
            assertThat(console.find(AriaRole.REGION, "Preview")).hasText("half");
            console.assertAccessible();
            Download file = console.page().waitForDownload(console.button("Download")::click);
            assertThat(file.suggestedFilename()).isEqualTo(odd);
            assertThat(file.path()).hasContent("half");
            assertThat(store.request("GET", "/" + bucket + "/" + encoded("про/" + odd))
                            .send()
                            .text())
                    .contains("GetObjectDisabled");
            assertThat(store.s3()
                            .headObject(head -> head.bucket(bucket).key("про/" + odd))
                            .cacheControl())
                    .isNull();

            for (String key : List.of("про/a/../b", "про//", "про/space ", "про/bell\7\r\n")) {
                store.request("PUT", "/" + bucket + "/" + encoded(key))
                        .header("Content-Type", "text/plain")
                        .body("odd")
                        .send();
            }
            console.button("Refresh").click();
            console.link("bell\\u{7}\\r\\n").click();
            assertThat(console.find(AriaRole.REGION, "Preview")).hasText("odd");
            console.link(bucket).click();
            Download archive = console.page().waitForDownload(() -> console.choose("про/", "Download as ZIP"));
            try (ZipFile zip = new ZipFile(archive.path().toFile())) {
                assertThat(zip.stream().map(ZipEntry::getName))
                        .containsExactly("_/_", odd, "a/___/b", "bell___", "space _");
            }

            console.choose("про/", "Delete");
            console.field("Type “delete” to confirm").fill("delete");
            console.assertAccessible();
            console.button("Delete").click();
            assertThat(console.text("This bucket is empty")).isVisible();
            assertThat(keys()).isEmpty();
        }
    }

    @Test
    void aMoveReplacesNothingUnaskedAndKeepsTheSourceThatFailed() {
        put("old/a", "1");
        put("old/b", "2");
        put("new/b", "kept");
        try (Console console = CHROMIUM.signedIn(store).go("/buckets/" + bucket)) {
            console.choose("old/", "Rename or move");
            console.field("New path").fill("old/inner");
            assertThat(console.text("The target lies within the source")).isVisible();
            console.field("New path").fill("//new");
            assertThat(console.text("A name cannot begin with a slash")).isVisible();
            console.field("New path").fill("/new");
            console.button("Rename").click();
            assertThat(console.text("Moved 1 file. 1 failed")).isVisible();
            assertThat(keys()).containsExactly("new/a", "new/b", "old/b");
            assertThat(content("new/b")).isEqualTo("kept");

            String other = store.newBucket();
            console.choose("old/", "Rename or move");
            console.field("Bucket").fill(other);
            console.button("Move").click();
            assertThat(console.page().locator("tbody a")).hasText(new String[] {"new/"});
            assertThat(keys()).containsExactly("new/a", "new/b");
            assertThat(store.request("GET", "/" + other + "/old/b").send().text())
                    .isEqualTo("2");
        }
    }

    @Test
    void aCopyThatBreaksOffAndAStaleEditLoseNothing() {
        put("only", "first");
        String other = store.newBucket();
        try (Console console = CHROMIUM.signedIn(store).go("/buckets/" + bucket)) {
            // A proxy passes this on if the gateway ends during a slow copy.
            var begun = new Route.FulfillOptions().setBody("<?xml version='1.0'?>  ");
            console.page().route(Pattern.compile("/s3/" + other), route -> route.fulfill(begun));
            console.choose("only", "Rename or move");
            console.field("Bucket").fill(other);
            console.button("Move").click();
            assertThat(console.text("The response was incomplete")).isVisible();
            assertThat(content("only")).isEqualTo("first");
            console.button("Cancel").click();

            console.link("only").click();
            console.button("Edit metadata").click();
            console.field("Cache-Control").fill("no-cache");
            put("only", "first", "text/csv");
            console.button("Save").click();
            assertThat(console.text("Somebody else has changed this")).isVisible();
            assertThat(store.s3()
                            .headObject(head -> head.bucket(bucket).key("only"))
                            .contentType())
                    .isEqualTo("text/csv");
        }
    }

    @Test
    void aUserLimitedToOnePrefixLearnsWhyAndWorksThere() {
        put("home/ann/note.txt", "mine");
        put("home/bob/note.txt", "his");
        String name = store.freshName();
        call("POST", "accounts/-/users", "{'name':'%s'}".formatted(name));
        call("POST", "accounts/-/policies", """
                {'name':'%1$s','document':{'Version':'2012-10-17','Statement':[
                {'Effect':'Allow','Action':'s3:ListBucket','Resource':'arn:aws:s3:::%2$s','Condition':{'StringLike':{'s3:prefix':'home/ann/*'}}},
                {'Effect':'Allow','Action':['s3:GetObject','s3:PutObject','s3:DeleteObject'],'Resource':'arn:aws:s3:::%2$s/home/ann/*'}]}}""".formatted(name, bucket));
        call("PUT", "accounts/-/users/%1$s/policies/%1$s".formatted(name), "");
        JsonNode key = call("POST", "keys", "{'account':'-','user':'%s'}".formatted(name));
        try (Console console = CHROMIUM.open(store.adminEndpoint())
                .signIn(key.path("accessKey").asString(), key.path("secretKey").asString())
                .go("/buckets/" + bucket)) {
            assertThat(console.link("note.txt")).isVisible();
            console.link("home").click();
            console.button("Why?").click();
            assertThat(console.text("s3:ListBucket")).isVisible();
            console.assertAccessible();
            console.find(AriaRole.TEXTBOX, "Path").fill("home/ann");
            console.button("Open").click();

            console.choose("note.txt", "Copy");
            console.field("New path").fill("home/bob/note2.txt");
            console.button("Copy").click();
            assertThat(console.button("Why?")).isVisible();
            console.field("New path").fill("home/ann/copy.txt");
            console.button("Copy").click();
            console.choose("copy.txt", "Rename or move");
            console.field("New path").fill("home/ann/moved.txt");
            console.button("Rename").click();
            console.link("moved.txt").click();
            assertThat(console.page()
                            .waitForDownload(console.button("Download")::click)
                            .path())
                    .hasContent("mine");
            console.button("Edit metadata").click();
            console.button("Add metadata").click();
            console.field("Name 1").fill("city");
            console.field("Value 1").fill("Zürich");
            console.button("Save").click();
            assertThat(console.text("Zürich")).isVisible();

            console.field("Select all loaded rows").check();
            assertThat(console.page()
                            .waitForDownload(console.button("Download as ZIP")::click)
                            .suggestedFilename())
                    .isEqualTo("ann.zip");
            console.button("Delete").click();
            assertThat(console.text("You may not see whether this bucket keeps versions"))
                    .isVisible();
            console.button("Delete").click();
            assertThat(console.text("This folder is empty")).isVisible();
            assertThat(keys()).containsExactly("home/bob/note.txt");

            assertThat(console.field("Show deleted files")).isHidden();
        }
    }

    @Test
    void deletedFilesFoldersAndOlderVersionsAreRestored() {
        enableVersioning();
        put("trip/day/a.txt", "a");
        put("trip/b.txt", "b");
        put("plan.txt", "first");
        String first = store.s3()
                .headObject(head -> head.bucket(bucket).key("plan.txt"))
                .versionId();
        put("plan.txt", "second");
        try (Console console = CHROMIUM.signedIn(store).go("/buckets/" + bucket)) {
            console.choose("plan.txt", "Delete");
            assertThat(console.link("plan.txt")).isHidden();
            // Somebody else deletes it once more.
            store.s3().deleteObject(delete -> delete.bucket(bucket).key("plan.txt"));
            console.button("Undo").click();
            console.link("plan.txt").click();
            console.choose("version " + first, "Restore this version");
            assertThat(console.find(AriaRole.REGION, "Preview")).hasText("first");
            assertThat(content("plan.txt")).isEqualTo("first");

            console.choose("trip/", "Delete");
            assertThat(console.text("Deleted 2 files. All versions stay.")).isVisible();
            assertThat(keys()).containsExactly("plan.txt");
            console.field("Show deleted files").click();
            assertThat(console.row("trip/")).containsText("Deleted");
            console.assertAccessible();
            console.choose("trip/", "Restore");
            console.button("Restore").click();
            assertThat(console.text("Restored 2 files.")).isVisible();
            assertThat(keys()).containsExactly("plan.txt", "trip/b.txt", "trip/day/a.txt");

            console.choose("plan.txt", "Delete");
            assertThat(console.text("This file was deleted on")).isVisible();
            console.button("Restore").click();
            assertThat(console.find(AriaRole.REGION, "Preview")).hasText("first");
            assertThat(console.find(AriaRole.COMPLEMENTARY, "Details")).isFocused();
        }
    }

    @Test
    void undoRestoresNothingThatWasReplacedSince() {
        enableVersioning();
        put("plan.txt", "first");
        try (Console console = CHROMIUM.signedIn(store).go("/buckets/" + bucket)) {
            console.choose("plan.txt", "Delete");
            console.button("Undo").waitFor();
            put("plan.txt", "second");
            console.button("Undo").click();
            assertThat(console.text("Restored 0 files. 1 failed")).isVisible();
        }
    }

    @Test
    void theSortedOrderLeadsTheLargePreviewAndARangeAndAFolderTellsItsSize() {
        put("a", "22");
        put("b", "1");
        put("c", "333");
        put("sub/one", "1234");
        put("sub/deep/two", "123");
        try (Console console = CHROMIUM.signedIn(store).go("/buckets/" + bucket)) {
            console.button("Calculate").click();
            assertThat(console.row("sub/")).containsText("7 B");
            console.button("Sort by Size").click();
            assertThat(console.page().locator("tbody a")).hasText(new String[] {"c", "a", "b", "sub/"});
            console.link("c").click();
            reach(console.button("Large preview"), "Enter");
            assertThat(console.button("Next")).isFocused();
            console.page().keyboard().press("ArrowRight");
            assertThat(console.find(AriaRole.REGION, "Preview")).hasText("22");
            console.assertAccessible();
            console.page().keyboard().press("Escape");
            assertThat(console.find(AriaRole.COMPLEMENTARY, "Details")).isFocused();

            console.field("Select c").click();
            console.field("Select b").click(new Locator.ClickOptions().setModifiers(List.of(KeyboardModifier.SHIFT)));
            assertThat(console.text("3 selected")).isVisible();
        }
    }

    @Test
    void thumbnailsReadOnlySmallStandardPicturesOnTheScreen() {
        byte[] dot = Base64.getDecoder().decode("R0lGODlhAQABAIAAAAAAAP///yH5BAEAAAAALAAAAAABAAEAAAIBRAA7");
        store.s3()
                .putObject(
                        put -> put.bucket(bucket).key("cold.gif").storageClass("STANDARD_IA"),
                        RequestBody.fromBytes(dot));
        put("huge.gif", "x".repeat(3 << 20));
        for (int n = 10; n < 50; n++) {
            String key = "p" + n + ".gif";
            store.s3().putObject(put -> put.bucket(bucket).key(key), RequestBody.fromBytes(dot));
        }
        try (Console console = CHROMIUM.signedIn(store)) {
            List<String> urls = new ArrayList<>();
            console.page().onRequest(request -> urls.add(request.url()));
            console.page().setViewportSize(1440, 900);
            console.go("/buckets/" + bucket);
            assertThat(console.row("p25.gif").locator("canvas")).isInViewport();
            console.page().waitForLoadState(LoadState.NETWORKIDLE);
            assertThat(String.join(" ", urls)).doesNotContain("cold.gif", "huge.gif", "p49.gif", "/object?");
            console.page().keyboard().press("End");
            assertThat(console.row("p49.gif").locator("canvas")).isVisible();
        }
    }

    @Test
    void aFileOfAColderClassIsPreviewedOnlyOnRequest() {
        store.s3()
                .putObject(
                        put -> put.bucket(bucket).key("cold.txt").storageClass("STANDARD_IA"),
                        RequestBody.fromString("from far away"));
        try (Console console = CHROMIUM.signedIn(store)) {
            List<String> urls = new ArrayList<>();
            console.page().onRequest(request -> urls.add(request.url()));
            console.go("/buckets/" + bucket).link("cold.txt").click();
            assertThat(console.text("Load the preview")).isVisible();
            assertThat(String.join(" ", urls)).doesNotContain("/object?");
            console.text("Load the preview").click();
            assertThat(console.text("from far away")).isVisible();
        }
    }

    @Test
    void neitherALockedFileNorAReaderIsOfferedARefusedAction() {
        enableVersioning();
        store.s3()
                .putObjectLockConfiguration(
                        put -> put.bucket(bucket).objectLockConfiguration(lock -> lock.objectLockEnabled("Enabled")));
        put("free", "1");
        put("held", "2");
        store.s3().putObjectLegalHold(put -> put.bucket(bucket).key("held").legalHold(hold -> hold.status("ON")));
        String version =
                store.s3().headObject(head -> head.bucket(bucket).key("held")).versionId();
        try (Console console = CHROMIUM.signedIn(store).go("/buckets/" + bucket + "?deleted=true&key=held")) {
            assertThat(console.row("Locked")).containsText("held");
            assertThat(offered(console, "free")).contains("Delete permanently");
            assertThat(offered(console, "held")).contains("Delete").doesNotContain("Delete permanently");
            assertThat(offered(console, "version " + version)).containsExactly("Download");
            console.assertAccessible();
        }

        String name = store.freshName();
        call("POST", "accounts/-/users", "{'name':'%s'}".formatted(name));
        call("PUT", "accounts/-/users/%s/policies/AmazonS3ReadOnlyAccess".formatted(name), "");
        JsonNode key = call("POST", "keys", "{'account':'-','user':'%s'}".formatted(name));
        try (Console console = CHROMIUM.open(store.adminEndpoint())
                .signIn(key.path("accessKey").asString(), key.path("secretKey").asString())
                .go("/buckets/" + bucket + "?key=free")) {
            assertThat(offered(console, "free")).contains("Download").isSubsetOf("Download", "Share");
            assertThat(console.find(AriaRole.HEADING, "Tags")).isVisible();
            assertThat(console.page().getByRole(AriaRole.BUTTON).allTextContents())
                    .doesNotContain("Upload", "New folder", "Edit");
        }
    }

    private static List<String> offered(Console console, String row) {
        console.button("Actions for " + row).click();
        console.find(AriaRole.MENUITEM, "Download").waitFor();
        Locator items = console.page().getByRole(AriaRole.MENUITEM);
        List<String> labels = items.allTextContents();
        console.button("Actions for " + row).click();
        assertThat(items).hasCount(0);
        return labels;
    }

    @Test
    void storedPagesAndPicturesNeverRun() {
        String script = "<script>localStorage.setItem('ran', 'yes')</script>";
        put("page.html", "<h1>Hello</h1>" + script, "text/html");
        put("untyped.html", "<h1>Untyped</h1>" + script, "binary/octet-stream");
        put(
                "logo.svg",
                "<svg xmlns='http://www.w3.org/2000/svg' width='9' height='9'>" + script + "</svg>",
                "image/svg+xml");
        try (Console console = CHROMIUM.signedIn(store).go("/buckets/" + bucket)) {
            Page page = console.page();
            console.link("page.html").click();
            assertThat(console.find(AriaRole.REGION, "Preview")).containsText(script);
            console.link("untyped.html").click();
            assertThat(console.find(AriaRole.REGION, "Preview")).containsText("<h1>Untyped</h1>" + script);
            console.link("logo.svg").click();
            Locator picture = console.find(AriaRole.IMG, "Preview");
            assertThat(picture).hasJSProperty("naturalWidth", 9);

            String address = picture.getAttribute("src");
            for (String url : List.of(address, address.replace("logo.svg", "page.html"))) {
                page.waitForDownload(() -> page.evaluate("url => { location.href = url }", url));
            }
            assertThat(page.evaluate("localStorage.getItem('ran')")).isNull();
        }
    }

    @Test
    void theKeyboardAloneOpensSelectsDeletesAndRestores() {
        enableVersioning();
        put("docs/a.txt", "a");
        try (Console console = CHROMIUM.signedIn(store).go("/buckets/" + bucket)) {
            reach(console.link("docs/"), "Enter");
            reach(console.link("a.txt"), "Enter");
            assertThat(console.find(AriaRole.COMPLEMENTARY, "Details")).isFocused();
            console.page().keyboard().press("Escape");
            assertThat(console.link("a.txt")).isFocused();
            reach(console.field("Select a.txt"), "Space");
            reach(console.button("Delete"), "Enter");
            assertThat(console.text("This folder is empty")).isVisible();
            assertThat(keys()).isEmpty();

            reach(console.field("Show deleted files"), "Space");
            reach(console.field("Select a.txt"), "Space");
            reach(console.button("Restore"), "Enter");
            assertThat(console.text("Restored 1 file.")).isVisible();
            assertThat(keys()).containsExactly("docs/a.txt");
        }
    }

    /** Tabs to an element, and presses a key there. */
    private static void reach(Locator target, String key) {
        for (int i = 0; i < 80 && !Boolean.TRUE.equals(target.evaluate("it => it === document.activeElement")); i++) {
            target.page().keyboard().press("Tab");
        }
        assertThat(target).isFocused();
        target.page().keyboard().press(key);
    }

    private void enableVersioning() {
        store.s3()
                .putBucketVersioning(put -> put.bucket(bucket)
                        .versioningConfiguration(versioning -> versioning.status(BucketVersioningStatus.ENABLED)));
    }

    private void put(String key, String content) {
        put(key, content, "text/plain");
    }

    private void put(String key, String content, String type) {
        store.s3().putObject(put -> put.bucket(bucket).key(key).contentType(type), RequestBody.fromString(content));
    }

    private Instant modified(String key) {
        return store.s3().headObject(head -> head.bucket(bucket).key(key)).lastModified();
    }

    private String content(String key) {
        return store.s3().getObjectAsBytes(get -> get.bucket(bucket).key(key)).asUtf8String();
    }

    private List<String> keys() {
        return store.s3().listObjectsV2(list -> list.bucket(bucket).encodingType(EncodingType.URL)).contents().stream()
                .map(S3Object::key)
                .toList();
    }

    private static String encoded(String key) {
        return URLEncoder.encode(key, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("%2F", "/");
    }

    private JsonNode call(String method, String path, String body) {
        RawResponse response =
                store.admin(method, "/v1/" + path).body(body.replace('\'', '"')).send();
        assertThat(response.status()).as(response.text()).isIn(200, 204);
        return JsonMapper.shared().readTree(response.text());
    }
}

package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import io.coffer.common.suite.Suite;
import io.coffer.it.ClusterProcesses;
import io.coffer.it.OwnCluster;
import io.coffer.it.store.Store;
import io.coffer.rules.Checkout;
import java.awt.Color;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/** Takes the README's screenshots of a real store. With {@code -Dcoffer.docs=write} it loads the store for the charts, and saves them in the manual. */
@OwnCluster
@Tag(Suite.CONSOLE)
final class ScreenshotsIT {
    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    private static final boolean WRITE = "write".equals(System.getProperty("coffer.docs"));
    private static final Duration LOAD = WRITE ? Duration.ofMinutes(Long.getLong("coffer.minutes", 15)) : Duration.ZERO;

    private final Random random = new Random(1);

    @Test
    void theExplorerAndTheOverviewShowAStoreInUse(@TempDir Path temp) throws Exception {
        Path pictures = WRITE ? Checkout.directory().resolve("docs/console") : temp;
        try (ClusterProcesses cluster = ClusterProcesses.startNodes(temp, 3, "replica-3");
                Store store = cluster.client();
                Console console =
                        CHROMIUM.open(store.adminEndpoint(), options -> options.setColorScheme(ColorScheme.LIGHT))) {
            List.of("node-1", "node-2", "node-3").forEach(cluster::awaitMember);
            cluster.admin(
                    0,
                    "backup",
                    "schedule",
                    temp.resolve("backups").toString(),
                    "--unencrypted",
                    "--every",
                    "1h",
                    "--last",
                    "24");
            fill(store);
            load(store);

            console.signIn(store.accessKey(), store.secretKey())
                    .go("/buckets/photos?prefix=2026/trips/&key=2026/trips/dolomites.png");
            assertThat(console.page().locator("tbody canvas")).hasCount(6);
            assertThat(console.page().locator("main img").last()).hasJSProperty("naturalWidth", 1200);
            console.assertAccessible();
            console.page().screenshot(new Page.ScreenshotOptions().setPath(pictures.resolve("explorer.png")));

            console.page().emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
            assertThat(console.go("/overview").find(AriaRole.REGION, "State of the store"))
                    .containsText("may fail");
            assertThat(console.page().locator("main canvas").first()).isVisible();
            console.assertAccessible();
            console.page().screenshot(new Page.ScreenshotOptions().setPath(pictures.resolve("overview.png")));
        }
    }

    private void fill(Store store) throws IOException {
        store.s3().createBucket(request -> request.bucket("photos"));
        store.s3()
                .putBucketVersioning(request ->
                        request.bucket("photos").versioningConfiguration(versioning -> versioning.status("Enabled")));
        for (String name : List.of(
                "raw/0001.dng",
                "selection/0001.jpg",
                "budget.xlsx",
                "ferry-tickets.pdf",
                "harbour.mp4",
                "itinerary.txt",
                "route.json",
                "scans.zip",
                "waves.mp3")) {
            store.s3()
                    .putObject(
                            request -> request.bucket("photos").key("2026/trips/" + name),
                            RequestBody.fromBytes(
                                    new byte[random.nextInt(name.matches(".*(zip|mp.)") ? 9_000_000 : 200_000)]));
        }
        List<String> places = List.of("dolomites", "azores", "crete", "gozo", "lisbon", "madeira");
        for (String place : places) {
            store.s3()
                    .putObject(
                            request -> request.bucket("photos")
                                    .key("2026/trips/" + place + ".png")
                                    .contentType("image/png"),
                            RequestBody.fromBytes(mountains(places.indexOf(place))));
        }
    }

    /** Paces a load that rises and falls, for the charts. It runs only when the pictures are saved, and no assertion depends on it. */
    private void load(Store store) throws InterruptedException {
        store.s3().createBucket(request -> request.bucket("backups"));
        long start = System.nanoTime();
        for (long elapsed = 0; elapsed < LOAD.toNanos(); elapsed = System.nanoTime() - start) {
            String key = "block-" + random.nextInt(500);
            store.s3()
                    .putObject(
                            request -> request.bucket("backups").key(key),
                            RequestBody.fromBytes(new byte[random.nextInt(1 << 20)]));
            store.s3().getObjectAsBytes(request -> request.bucket("photos").key("2026/trips/itinerary.txt"));
            Thread.sleep((long) (500 + 300 * Math.sin(elapsed / 7e10)));
        }
    }

    /** Draws four ridges before an evening sky. */
    private static byte[] mountains(int variant) throws IOException {
        BufferedImage image = new BufferedImage(1200, 720, BufferedImage.TYPE_INT_RGB);
        for (int x = 0; x < image.getWidth(); x++) {
            for (int y = 0; y < image.getHeight(); y++) {
                int color = new Color(150 - 25 * variant + y / 7, 180 + y / 20, 235 - y / 6).getRGB();
                for (int ridge = 0; ridge < 4; ridge++) {
                    double height = 110 * Math.abs(Math.sin(x / 190.0 + 2 * ridge + variant))
                            + 35 * Math.abs(Math.sin(x / 47.0 + ridge));
                    color = y > 200 + 110 * ridge + height
                            ? new Color(130 - 33 * ridge, 140 - 32 * ridge, 185 - 36 * ridge - 14 * variant).getRGB()
                            : color;
                }
                image.setRGB(x, y, color);
            }
        }
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        ImageIO.write(image, "png", png);
        return png.toByteArray();
    }
}

package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.RequestOptions;
import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import java.net.InetAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.iam.IamClient;

/** Signing in with keys and passwords, at a store whose sessions are short. */
@OwnStore
@Tag(Suite.CONSOLE)
final class SignInIT {
    /** Chromium behaves like this where site data are blocked. */
    private static final String BLOCK_STORAGE = """
            Object.defineProperty(window, 'localStorage', {get() { throw new DOMException('denied', 'SecurityError'); }})""";

    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    @AutoClose
    private static StoreProcess store;

    @AutoClose
    private static IamClient iam;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        store = StoreProcess.start(
                List.of(directory),
                Map.of("COFFER_ADMIN_CONSOLE_SESSION_LIFE", "15s", "COFFER_ADMIN_CONSOLE_METRICS_FROM", "127.0.0.2"));
        iam = IamClient.builder()
                .endpointOverride(store.s3())
                .region(Region.US_EAST_1)
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .credentialsProvider(() -> AwsBasicCredentials.create(StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY))
                .build();
    }

    @Test
    @Tag(Suite.CI)
    void onlyTheListedAddressesReadTheMetrics() throws Exception {
        assertThat(statusOfMetrics("127.0.0.1")).isEqualTo(403);
        assertThat(statusOfMetrics("127.0.0.2")).isEqualTo(200);
    }

    @Test
    void aPageThatIsOpenedDuringAnOutageNamesItAndContinuesByItself() {
        try (Console console = CHROMIUM.open(store.admin())) {
            Page page = console.signIn(StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY)
                    .page();
            List<Route> hanging = new ArrayList<>();
            page.route("**/v1/session", hanging::add);
            page.navigate(store.admin().toString());
            assertThat(console.text("Waiting for the store")).isVisible();
            Route.FulfillOptions outage =
                    new Route.FulfillOptions().setStatus(503).setBody("""
                    {"error": {"code": "ServiceUnavailable", "message": "the metadata cannot be reached"}}""");
            hanging.getFirst().fulfill(outage);
            assertThat(console.text("The metadata cannot be reached")).isVisible();

            // The first try and both of its retries fail.
            for (int tries = 2; tries <= 3; tries++) {
                int expected = tries;
                page.waitForCondition(() -> hanging.size() >= expected);
                assertThat(console.text("The metadata cannot be reached")).isVisible();
                hanging.get(expected - 1).fulfill(outage);
            }
            page.unroute("**/v1/session");
            // On a slow machine, the next round may have begun already.
            hanging.stream().skip(3).forEach(Route::resume);
            assertThat(console.link("Hardware")).isVisible();
        }
    }

    private static int statusOfMetrics(String from) throws Exception {
        try (HttpClient http = HttpClient.newBuilder()
                .localAddress(InetAddress.getByName(from))
                .build()) {
            return http.send(
                            HttpRequest.newBuilder(store.admin().resolve("/metrics"))
                                    .build(),
                            HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        }
    }

    @Test
    @Tag(Suite.CI)
    void aNewcomerSignsInWithTheRootKeySetsAPasswordAndUsesIt() {
        assertThat(store.output()).contains("console: " + store.admin() + "/");
        try (Console console = CHROMIUM.open(store.admin()).go("/buckets")) {
            console.field("Access key").fill(StoreProcess.ACCESS_KEY);
            console.field("Secret key").fill("wrong");
            console.button("Sign in").click();
            assertThat(console.text("The access key or the secret key is wrong."))
                    .isVisible();
            console.assertAccessible();
            console.field("Secret key").fill(StoreProcess.SECRET_KEY);
            console.field("Secret key").press("Enter");

            choose(console, "root", "Set a password");
            typeNewPassword(console, "password of the root");
            console.assertAccessible();
            console.button("Save").click();
            assertThat(console.text("The password was saved.")).isVisible();
            String cookie = cookie(console);
            assertThat(console.page().evaluate("document.cookie")).isEqualTo("");
            choose(console, "root", "Sign out");
            assertThat(console.button("Sign in")).isVisible();
            assertThat(status(console, cookie)).isEqualTo(401);

            signIn(console, "", "password of the root");
            assertThat(console.link("Hardware")).isVisible();
        }
    }

    @Test
    void aFirstPasswordMustBeChanged() {
        createUser("ann", true);
        try (Console console = CHROMIUM.open(store.admin()).go("/buckets")) {
            signIn(console, "ann", "first password");
            typeNewPassword(console, "second password");
            console.assertAccessible();
            console.button("Sign in").click();
            assertThat(console.button("Signed in as ann@root")).isVisible();
            assertThat(iam.getLoginProfile(user -> user.userName("ann"))
                            .loginProfile()
                            .passwordResetRequired())
                    .isFalse();
        }
    }

    @Test
    void anOpenPageRenewsItsSessionAndAWaitingChangeSurvivesTheExpiry() {
        createUser("bob", false);
        try (Console console = CHROMIUM.open(store.admin()).go("/buckets")) {
            signIn(console, "bob", "first password");
            choose(console, "bob@root", "Change password");
            String first = cookie(console);
            awaitExpiry(console, () -> first);
            assertThat(status(console, cookie(console))).isEqualTo(200);

            console.field("Current password").fill("first password");
            typeNewPassword(console, "second password");
            console.page().route("**/session/renew", Route::abort);
            awaitExpiry(console, () -> cookie(console));
            console.button("Save").click();
            assertThat(console.text("Your session has ended")).isVisible();
            console.page().unroute("**/session/renew");
            console.assertAccessible();
            assertThat(console.field("User")).hasValue("bob");
            console.find(AriaRole.TEXTBOX, "Password").fill("first password");
            console.button("Sign in").click();
            assertThat(console.text("The password was saved.")).isVisible();

            iam.deleteLoginProfile(user -> user.userName("bob"));
            assertThat(console.text("Your session has ended")).isVisible();
            console.page().getByText("Key pair").click();
            console.field("Access key").fill(StoreProcess.ACCESS_KEY);
            console.field("Secret key").fill(StoreProcess.SECRET_KEY);
            console.button("Sign in").click();
            assertThat(console.button("Signed in as root")).isVisible();
        }
    }

    @Test
    @Tag(Suite.CI)
    void theCookieOfAnotherPersonSignsNoVisitorIn() {
        createUser("eve", false);
        try (Console console = CHROMIUM.open(store.admin())) {
            setCookieOfEve(console);
            console.go("/buckets").field("Access key").fill(StoreProcess.ACCESS_KEY);
            console.field("Secret key").fill(StoreProcess.SECRET_KEY);
            console.button("Sign in").click();
            assertThat(console.button("Signed in as root")).isVisible();
            console.page().reload();
            assertThat(console.button("Signed in as root")).isVisible();

            console.page().navigate("about:blank");
            setCookieOfEve(console);
            assertThat(console.go("/buckets").button("Sign in")).isVisible();

            signIn(console, "eve", "first password");
            assertThat(console.button("Signed in as eve@root")).isVisible();
            // The browser is closed without a sign-out, and its next user opens a page of hers.
            console.page().navigate("about:blank");
            console.page().context().clearCookies();
            setCookieOfEve(console);
            assertThat(console.go("/buckets").button("Sign in")).isVisible();
        }
    }

    @Test
    void aBrowserThatKeepsNoSessionSaysSo() {
        for (boolean storageBlocked : List.of(true, false)) {
            try (Console console = CHROMIUM.open(store.admin())) {
                if (storageBlocked) {
                    console.page().addInitScript(BLOCK_STORAGE);
                } else {
                    console.page().route("**/v1/session", route -> {
                        APIResponse answer = route.fetch();
                        console.page().context().clearCookies();
                        route.fulfill(new Route.FulfillOptions()
                                .setStatus(answer.status())
                                .setBody(answer.text()));
                    });
                }
                console.go("/buckets").field("Access key").fill(StoreProcess.ACCESS_KEY);
                console.field("Secret key").fill(StoreProcess.SECRET_KEY);
                console.button("Sign in").click();
                assertThat(console.text("This browser has not kept the session."))
                        .isVisible();
            }
        }
    }

    @Test
    void tabsFollowASignInAndASignOut() {
        createUser("dan", false);
        try (Console console = CHROMIUM.open(store.admin()).go("/buckets");
                Page other = console.page().context().newPage()) {
            other.navigate(store.admin().toString());
            assertThat(other.getByLabel("Access key")).isVisible();
            signIn(console, "dan", "first password");
            assertThat(other.getByLabel("Signed in as dan@root")).isVisible();

            choose(console, "dan@root", "Sign out");
            assertThat(other.getByLabel("Account")).isVisible();
        }
    }

    @Test
    @Tag(Suite.CI)
    void theAnswerOfAProviderCountsOnlyInTheTabThatAskedForIt() {
        try (Console console = CHROMIUM.open(store.admin())) {
            console.page().navigate(store.admin() + "/?code=other&state=other");
            assertThat(console.text("This sign-in was not begun in this tab.")).isVisible();
        }
    }

    /** Sets a valid cookie without the console's help, as a page at another port of the host can. */
    private static void setCookieOfEve(Console console) {
        RequestOptions options = RequestOptions.create()
                .setHeader("X-Coffer-Session", "cookie")
                .setData(Map.of("account", "root", "user", "eve", "password", "first password"));
        assertThat(console.page().request().post(store.admin() + "/v1/session", options))
                .isOK();
    }

    private static void createUser(String name, boolean mustChange) {
        iam.createUser(user -> user.userName(name));
        iam.createLoginProfile(
                user -> user.userName(name).password("first password").passwordResetRequired(mustChange));
    }

    private static void signIn(Console console, String user, String password) {
        console.page().getByRole(AriaRole.RADIOGROUP).getByText("Password").click();
        console.field("Account").fill("root");
        console.field("User").fill(user);
        console.find(AriaRole.TEXTBOX, "Password").fill(password);
        console.button("Sign in").click();
    }

    private static void choose(Console console, String person, String item) {
        console.button("Signed in as " + person).click();
        console.find(AriaRole.MENUITEM, item).click();
    }

    private static void typeNewPassword(Console console, String password) {
        console.field("New password").fill(password);
        console.field("Repeat the new password").fill(password);
    }

    private static String cookie(Console console) {
        var cookie = console.page().context().cookies().getFirst();
        return cookie.name + '=' + cookie.value;
    }

    private static void awaitExpiry(Console console, Supplier<String> cookie) {
        await().pollInSameThread()
                .pollInterval(Duration.ofMillis(500))
                .atMost(Duration.ofMinutes(1))
                .until(() -> status(console, cookie.get()) == 401);
    }

    private static int status(Console console, String cookie) {
        RequestOptions options =
                RequestOptions.create().setHeader("X-Coffer-Session", "cookie").setHeader("Cookie", cookie);
        return console.page()
                .request()
                .get(store.admin() + "/v1/whoami", options)
                .status();
    }
}

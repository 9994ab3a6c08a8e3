package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import io.coffer.common.suite.Suite;
import io.coffer.it.Authenticator;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/** The second factor and approvals in a browser. {@code zbarimg} and {@code oathtool} stand in for the authenticator app. */
@OwnStore
@Tag(Suite.CONSOLE)
final class SecurityConsoleIT {
    private static final String PASSWORD = "first password";
    private static final String CODE = "One-time code";
    private static final String WAITS = "Your request waits for approval";
    private static final String READS_ONLY = "This session can only read";

    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    @TempDir
    private Path directory;

    @AutoClose
    private StoreProcess process;

    @AutoClose
    private Store root;

    @BeforeEach
    void start() throws Exception {
        for (String program : List.of("zbarimg", "oathtool")) {
            assumeTrue(Files.isExecutable(Path.of("/usr/bin", program)), program + " is not installed");
        }
        process = StoreProcess.start(
                List.of(Files.createDirectory(directory.resolve("store"))),
                Map.of("COFFER_LOCKS_RESCUE_KEY", StoreProcess.ACCESS_KEY));
        root = new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
    }

    @Test
    void aUserEnrolsAndEachCodeWorksOnce() throws Exception {
        try (Console uma = person("uma", "NONE")) {
            Authenticator app = scan(uma);
            List<String> recovery = activate(uma, app);

            String code = app.next();
            signInAgain(uma, "uma");
            submit(uma, " " + code.substring(0, 3) + " " + code.substring(3), "Sign in");
            signInAgain(uma, "uma");
            assertThat(uma.field(CODE)).isFocused();
            assertThat(uma.field(CODE)).hasAttribute("autocomplete", "one-time-code");
            submit(uma, code, "Sign in");
            assertThat(uma.page().getByRole(AriaRole.ALERT)).containsText("code");
            uma.assertAccessible();
            submit(uma, recovery.get(0), "Sign in");
            uma.link("Security").click();
            assertThat(uma.text("9 left")).isVisible();
            assertThat(uma.text("Hardening")).isHidden();

            uma.button("New recovery codes").click();
            submit(uma, recovery.get(1), "Create");
            List<String> renewed = download(uma);
            choose(uma, "uma", "Change password");
            uma.field("Current password").fill(PASSWORD);
            uma.field("New password").fill("second password");
            uma.field("Repeat the new password").fill("second password");
            submit(uma, recovery.get(2), "Save");
            assertThat(uma.text("InvalidAuthenticationCode")).isVisible();
            submit(uma, renewed.get(0), "Save");
            assertThat(uma.text("The password was saved.")).isVisible();

            Authenticator replacement = scan(uma, "Replace the device");
            uma.field("Code of the old device").fill(renewed.get(1));
            activate(uma, replacement);
            uma.button("Remove").click();
            submit(uma, replacement.next(), "Remove");

            assertThat(uma.text("Not set up")).isVisible();
        }
    }

    @Test
    void operatorsWhoCanOnlyReadFindTheirWayIn() throws Exception {
        try (Console ada = person("ada", "FULL");
                Console ben = person("ben", "FULL");
                Console eve = person("eve", "FULL")) {
            activate(ada, scan(ada));
            Authenticator bensApp = scan(ada.go("/people/user?account=root&name=ben"));
            activate(ada, bensApp);
            ada.go("/security")
                    .find(AriaRole.REGION, "Safeguards")
                    .getByText("Edit")
                    .click();
            ada.page().getByRole(AriaRole.SWITCH).nth(0).check();
            ada.page().getByRole(AriaRole.SWITCH).nth(1).check();
            ada.assertAccessible();
            confirm(ada, "Save");

            ben.page().reload();
            ben.button("Enter a code").click();
            submit(ben, bensApp.next(), "Continue");
            assertThat(ben.text(READS_ONLY)).isHidden();

            eve.page().reload();
            assertThat(eve.text(READS_ONLY)).isVisible();
            Authenticator evesApp = scan(eve);
            eve.field("Code of the new device").fill(evesApp.next());
            eve.button("Activate").click();
            assertThat(eve.text("It needs the approval of two operators.")).isVisible();
            eve.button("Cancel").click();
            assertThat(eve.page().getByRole(AriaRole.ARTICLE)).containsText("user/eve");
            assertThat(eve.page().getByRole(AriaRole.ARTICLE).getByRole(AriaRole.BUTTON))
                    .hasCount(0);
            eve.assertAccessible();
            decide(ada, "Approve");
            decide(ben, "Approve");
            eve.button("Set up a device").click();
            activate(eve, evesApp);
            assertThat(eve.text(READS_ONLY)).isHidden();

            signInAgain(eve, "eve");
            eve.page().getByRole(AriaRole.CHECKBOX).check();
            eve.button("Sign in").click();
            assertThat(eve.text("has become request")).isVisible();
            eve.assertAccessible();
            decide(ada, "Veto");

            ada.go("/people/user?account=root&name=eve").button("Remove").click();
            ada.button("Remove").click();
            assertThat(ada.text(WAITS)).isVisible();
            decide(ben, "Approve");
            assertThat(ada.text("Your request may run now")).isVisible();
            confirm(ada, "Remove");
            assertThat(ada.text("Not set up")).isVisible();

            ada.go("/overview").button("Acknowledge").waitFor();
            assertThat(ada.link("Go to Security")).isVisible();
            ada.assertAccessible();
            ada.button("Acknowledge").click();
            confirm(ada, "Acknowledge");
            assertThat(ada.text("The alarms end")).isVisible();
        }
    }

    @Test
    void aCustomersRequestThroughS3IsVetoedAndThenApproved() {
        try (Store account = root.newAccount();
                Console customer = CHROMIUM.signedIn(account);
                Console ada = person("ada", "FULL");
                Console ben = person("ben", "FULL")) {
            String key = "<i>case.txt";
            account.s3().createBucket(create -> create.bucket("evidence").objectLockEnabledForBucket(true));
            account.s3()
                    .putObject(
                            put -> put.bucket("evidence").key(key).objectLockLegalHoldStatus("ON"),
                            RequestBody.fromString("x"));
            admin("PATCH", "safeguards", "{'approvals': true, 'waitingTime': '3d'}");
            customer.go("/buckets/evidence").text(key).click();
            Locator hold = customer.find(AriaRole.SWITCH, "Legal hold");
            hold.click();
            assertThat(customer.text("unless it is vetoed")).isVisible();
            customer.assertAccessible();
            try (var tab = customer.page()
                    .waitForPopup(() -> customer.text("Show request").click())) {
                assertThat(tab.getByRole(AriaRole.ARTICLE)).containsText(key);
            }
            decide(ada, "Veto");
            assertThat(customer.text("Your request has ended")).isVisible();
            ada.text("Recently ended").click();
            assertThat(ada.text("It was vetoed by")).containsText("user/ada");

            hold.click();
            assertThat(customer.text(WAITS)).isVisible();
            decide(ada, "Approve");
            decide(ben, "Approve");
            assertThat(hold).isChecked();
            hold.click();
            assertThat(hold).not().isChecked();
        }
    }

    @Test
    void theReviewNamesAGapAndAWindowIsPurged() {
        String bucket = root.newBucket();
        try (Console console = CHROMIUM.signedIn(root).go("/security")) {
            Locator gap =
                    console.page().getByRole(AriaRole.LISTITEM).filter(new Locator.FilterOptions().setHasText(bucket));
            assertThat(gap).containsText("Missing");
            console.link(bucket).click();
            assertThat(console.page().getByRole(AriaRole.DIALOG)).isVisible();
            assertThat(console.page()).hasURL(Pattern.compile("#/buckets/" + bucket + "/recovery"));
            console.button("Cancel").click();
            assertThat(console.go("/buckets").row(bucket)).isVisible();

            admin("PUT", "buckets/" + bucket + "/window", "{'length': '1d'}");
            root.s3().putObject(put -> put.bucket(bucket).key("a"), RequestBody.fromString("x"));
            root.s3().deleteObject(delete -> delete.bucket(bucket).key("a"));
            console.go("/buckets/" + bucket + "/recovery").button("Purge early").click();
            console.field("Type “" + bucket + "” to confirm").fill(bucket);
            console.assertAccessible();
            confirm(console, "Purge early");
            assertThat(console.text("are being released")).isVisible();
        }
    }

    private Console person(String name, String role) {
        String users = "accounts/root/users";
        admin("POST", users, "{'name': '" + name + "'}");
        admin("PUT", users + '/' + name + "/password", "{'password': '" + PASSWORD + "'}");
        admin("PUT", users + '/' + name + "/operator", "{'role': '" + role + "'}");
        Console console = CHROMIUM.open(process.admin()).go("/security");
        signIn(console, name);
        assertThat(console.text("Not set up")).isVisible();
        return console;
    }

    private void admin(String method, String path, String body) {
        RawResponse response =
                root.admin(method, "/v1/" + path).body(body.replace('\'', '"')).send();
        assertThat(response.status()).as(response.text()).isBetween(200, 204);
    }

    private static void signIn(Console console, String user) {
        console.page().getByRole(AriaRole.RADIOGROUP).getByText("Password").click();
        console.field("Account").fill("root");
        console.field("User").fill(user);
        console.find(AriaRole.TEXTBOX, "Password").fill(PASSWORD);
        console.button("Sign in").click();
    }

    private static void signInAgain(Console console, String user) {
        choose(console, user, "Sign out");
        signIn(console, user);
    }

    private static void choose(Console console, String user, String item) {
        console.button("Signed in as " + user + "@root").click();
        console.find(AriaRole.MENUITEM, item).click();
    }

    private static void submit(Console console, String code, String button) {
        console.field(CODE).fill(code);
        console.button(button).click();
    }

    private static void confirm(Console console, String button) {
        console.button(button).click();
        assertThat(console.page().getByRole(AriaRole.DIALOG)).isHidden();
    }

    private static void decide(Console console, String decision) {
        console.go("/security").page().reload();
        console.button(decision).click();
        console.assertAccessible();
        confirm(console, decision);
    }

    private Authenticator scan(Console console) throws IOException {
        return scan(console, "Set up a device");
    }

    /** Reads the QR code from a picture of the whole window, which is dark. */
    private Authenticator scan(Console console, String button) throws IOException {
        console.button(button).click();
        console.find(AriaRole.IMG, "QR code").waitFor();
        console.assertAccessible();
        Path picture =
                Files.write(directory.resolve("screen.png"), console.page().screenshot());
        try (BufferedReader output = new ProcessBuilder("zbarimg", "--quiet", "--raw", "--nodbus", picture.toString())
                .start()
                .inputReader()) {
            String address = output.readLine();
            assertThat(address).startsWith("otpauth://totp/");
            String seed = address.replaceFirst(".*[?&]secret=(\\w+).*", "$1");
            assertThat(console.find(AriaRole.FIGURE, "Setup key")).hasText(seed);
            return new Authenticator(seed);
        }
    }

    private static List<String> activate(Console console, Authenticator app) throws IOException {
        console.field("Code of the new device").fill(app.next());
        console.button("Activate").click();
        return download(console);
    }

    private static List<String> download(Console console) throws IOException {
        Download file =
                console.page().waitForDownload(() -> console.button("Download").click());
        List<String> codes = Files.readAllLines(file.path());
        assertThat(console.find(AriaRole.FIGURE, "Recovery codes")).hasText(String.join(" ", codes));
        console.assertAccessible();
        confirm(console, "Done");
        return codes;
    }
}

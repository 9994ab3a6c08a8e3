package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import io.coffer.common.suite.Suite;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.event.Webhook;
import io.coffer.it.store.RawRequest;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.net.URI;
import java.nio.file.Path;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** A colleague changes a document while its form is open, or before an Undo. Nothing is lost without a question. */
@OwnStore
@Tag(Suite.CONSOLE)
@SuppressWarnings("NullAway.Init")
final class RevisionsIT {
    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    /** These routes take a revision from the same code as others in the table, or in {@link RecoveryConsoleIT}. */
    private static final String NOT_IN_THE_TABLE = "(Put|Delete)(Group|Role)Policy|PutRolePermissionsBoundary"
            + "|Patch(Tenant|Account|Bucket)Profile|DeleteAccountBlock|SetRecoveryWindow";

    private static final String POLICY =
            "{'Statement':{'Sid':'%s','Effect':'Allow','Action':'s3:GetObject','Resource':'*'}}";
    private static final String TRUST =
            "{'Statement':{'Sid':'%s','Effect':'Allow','Action':'sts:AssumeRole','Principal':{'AWS':'*'}}}";
    private static final String USER = "/v1/accounts/-/users/ann";

    /** The calls of the console that have named a revision, such as {@code put /v1/branding}. */
    private final List<String> conditional = new ArrayList<>();

    @TempDir
    Path directory;

    @AutoClose
    private final Webhook hook = new Webhook();

    private StoreProcess process;
    private Store store;
    private Console console;

    RevisionsIT() throws Exception {}

    /**
     * @param fill opens the form and changes it
     * @param colleague a request that changes the same document
     * @param read the path at which that document can be read
     * @param theirs a text that only the colleague's version has
     * @param mine a text that only the form's version has
     */
    record Form(String address, Runnable fill, String colleague, String read, String theirs, String mine) {
        Form(String address, Runnable fill, String colleague, String read) {
            this(address, fill, colleague, read, "theirs", "mine");
        }
    }

    /** @param change makes a change that offers an Undo */
    private record Undo(String address, Runnable change, String colleague, String read) {}

    @TestFactory
    Stream<DynamicTest> noChangeOfAColleagueIsLost() throws Exception {
        process = StoreProcess.start(List.of(directory.resolve("disk")));
        store = new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
        console = CHROMIUM.signedIn(store);
        console.page().onRequest(request -> {
            if (request.headers().containsKey(ExpectedRevision.HEADER)) {
                conditional.add(request.method().toLowerCase(Locale.ROOT) + " "
                        + URI.create(request.url()).getPath());
            }
        });
        fillTheStore();
        List<Form> settings = new SettingForms(this::editSetting).all(member("GET /v1/event-targets", "/items/0/arn"));
        Stream<DynamicTest> forms = Stream.of(settings, files(), people(), cluster())
                .flatMap(List::stream)
                .map(form -> dynamicTest(form.read(), () -> check(form)));
        Stream<DynamicTest> undos = undos().stream().map(undo -> dynamicTest("Undo " + undo.read(), () -> check(undo)));
        Stream<DynamicTest> others = Stream.of(
                dynamicTest("a new remote", this::aNewRemoteChangesNoOther),
                dynamicTest("a new item of the settings", this::aNewItemOfTheSettingsChangesNoOther),
                dynamicTest("all routes", this::everyRouteThatTakesARevisionHasGotOne));
        return Stream.of(forms, undos, others).flatMap(Function.identity());
    }

    @AfterEach
    void close() throws Exception {
        try (StoreProcess _ = process;
                Store _ = store) {
            if (console != null) {
                console.close();
            }
        }
    }

    private void fillTheStore() {
        for (String bucket : List.of("docs", "source", "copy")) {
            store.s3().createBucket(create -> create.bucket(bucket).objectLockEnabledForBucket(true));
        }
        List.of(
                        "PUT /logs",
                        "PUT /plain",
                        "PUT /docs/file bytes",
                        "POST /v1/tenants {'name':'mall'}",
                        "POST /v1/accounts {'name':'shop','tenant':'mall'}",
                        "POST /v1/accounts {'name':'mine'}",
                        "POST /v1/accounts {'name':'theirs'}",
                        "POST /v1/accounts/shop/users {'name':'boss'}",
                        "PUT /v1/accounts/shop/users/boss/operator {'role':'TENANT_ADMIN'}",
                        "POST /v1/accounts/-/users {'name':'ann'}",
                        "PUT " + USER + "/inline-policies/old {'document':" + POLICY.formatted("old") + "}",
                        "PUT " + USER + "/boundary/AmazonS3FullAccess",
                        "POST /v1/accounts/-/policies {'name':'p','document':" + POLICY.formatted("old") + "}",
                        "POST /v1/accounts/-/roles {'name':'r','trustPolicy':" + TRUST.formatted("old") + "}",
                        "PUT /v1/profiles/ours {'switches':{'headers.server':'old'}}",
                        "PATCH /v1/profile {'switches':{'headers.server':'old'}}",
                        "PUT /v1/protection/default {'policy':'replica-1','account':'shop'}",
                        "PUT /v1/event-targets/queue {'url':'%s','format':'minio'}".formatted(hook.url()),
                        "PUT /v1/remotes/self " + remote(),
                        "POST /v1/backup {'location':'%s'}".formatted(directory.resolve("theirs")))
                .forEach(this::call);
        // A schedule begins a backup at once unless there is a recent one.
        await().until(() -> call("GET /v1/backup").contains("DONE"));
    }

    private String remote() {
        return "{'endpoint':'%s','accessKey':'%s','secretKey':'%s'}"
                .formatted(store.endpoint(), store.accessKey(), store.secretKey());
    }

    private void editSetting(String title, String json) {
        fill("Edit: " + title, "Document", json.replace('\'', '"'));
    }

    private List<Form> files() {
        String file = "/buckets/docs?key=file";
        return List.of(
                new Form(
                        file,
                        () -> fill("Edit tags", "Name 1", "mine"),
                        "PUT /docs/file?tagging " + SettingForms.TAGS.formatted("theirs"),
                        "/docs/file?tagging"),
                new Form(
                        file,
                        () -> fill("Edit metadata", "Content-Type", "text/mine"),
                        "COPY /docs/file text/theirs",
                        "/docs/file"),
                new Form(
                        file,
                        () -> {
                            console.button("Edit retention").click();
                            console.field("Event hold").check();
                        },
                        "PUT /docs/file?retention <Retention><Mode>GOVERNANCE</Mode><RetainUntilDate>2040-01-01T00:00:00Z</RetainUntilDate></Retention>",
                        "/docs/file?retention",
                        "2040",
                        "EventHoldDuration"));
    }

    private List<Form> people() {
        String mine = POLICY.formatted("mine").replace('\'', '"');
        String theirs = " {'document':" + POLICY.formatted("theirs") + "}";
        String key = "/v1/keys/"
                + member(
                        "POST /v1/keys {'account':'-','name':'camera','purpose':'write','buckets':['docs']}",
                        "/accessKey");
        String block = "/v1/accounts/shop/public-access-block";
        return List.of(
                new Form(
                        "/people/policy?name=p",
                        () -> fill("Edit", "Document", mine),
                        "PUT /v1/accounts/-/policies/p" + theirs,
                        "/v1/accounts/-/policies/p"),
                new Form(
                        "/people/role?name=r",
                        () -> fill(
                                "Edit", "Trust policy", TRUST.formatted("mine").replace('\'', '"')),
                        "PUT /v1/accounts/-/roles/r/trust-policy {'trustPolicy':" + TRUST.formatted("theirs") + "}",
                        "/v1/accounts/-/roles/r"),
                new Form(
                        "/people/user?name=ann",
                        () -> fill("old", "Document", mine),
                        "PUT " + USER + "/inline-policies/old" + theirs,
                        USER + "/inline-policies/old"),
                new Form(
                        "/people/user?name=ann",
                        () -> fill("Add inline policy", "Name", "new", "Document", mine),
                        "PUT " + USER + "/inline-policies/new" + theirs,
                        USER + "/inline-policies/new"),
                new Form(
                        "/people/account?account=shop",
                        () -> {
                            buttonIn("Public-access block", "Edit").click();
                            dialog().getByRole(AriaRole.CHECKBOX).first().check();
                        },
                        "PUT " + block + " {'ignorePublicAcls':true}",
                        block,
                        "\"ignorePublicAcls\": ?true",
                        "\"blockPublicPolicy\": ?true"),
                new Form(
                        "/keys",
                        () -> {
                            console.choose("camera", "Change permissions");
                            console.find(AriaRole.COMBOBOX, "Permissions").selectOption("read");
                        },
                        "PATCH " + key + " {'purpose':'write','buckets':['theirs']}",
                        key,
                        "theirs",
                        "\"read\""));
    }

    private List<Form> cluster() {
        String month = YearMonth.now(ZoneOffset.UTC).plusMonths(2).toString();
        String prices = "PUT /v1/prices/" + month + " {'currency':'%s'}";
        String masterKey = store.newKey("shared");
        String target = " {'url':'%s','timeout':'11s'}".formatted(hook.url());
        Function<String, Runnable> addTarget =
                button -> () -> fill(button, "Name", "hook", "Address", hook.url(), "Timeout", "22s");
        String passphrase = "a long passphrase for backups";
        return List.of(
                new Form(
                        "/system/branding",
                        () -> fill("Edit", "Product name", "mine"),
                        "PUT /v1/branding {'name':'theirs'}",
                        "/v1/branding"),
                new Form(
                        "/tenants/tenant?name=mall",
                        () -> fill("Edit the branding", "Product name", "mine"),
                        "PUT /v1/tenants/mall/branding {'name':'theirs'}",
                        "/v1/tenants/mall/branding"),
                new Form(
                        "/tenants/tenant?name=mall",
                        () -> fill("Edit the host names", "Host names", "mine.example.com"),
                        "PUT /v1/tenants/mall/branding/hosts {'hosts':'theirs.example.com'}",
                        "/v1/tenants/mall/branding",
                        "theirs.example",
                        "mine.example"),
                new Form(
                        "/usage/prices",
                        () -> {
                            fill("New price list", "Currency", "EUR");
                            console.field("First month").selectOption(month);
                        },
                        prices.formatted("USD"),
                        "/v1/prices",
                        "USD",
                        "EUR"),
                new Form(
                        "/usage/prices",
                        () -> fill("Edit", "Currency", "KRW"),
                        prices.formatted("CHF"),
                        "/v1/prices",
                        "CHF",
                        "KRW"),
                new Form(
                        "/profiles/all",
                        () -> {
                            console.choose("ours", "Define next version");
                            console.field("headers.server").fill("mine");
                        },
                        "PUT /v1/profiles/ours {'switches':{'headers.server':'theirs'}}",
                        "/v1/profiles/ours"),
                new Form(
                        "/events",
                        addTarget.apply("Add a target"),
                        "PUT /v1/event-targets/hook" + target,
                        "/v1/event-targets",
                        "\"11 s",
                        "\"22 ?s"),
                new Form(
                        "/events",
                        addTarget.apply("Add a webhook"),
                        "PUT /v1/accounts/-/event-targets/hook" + target,
                        "/v1/accounts/-/event-targets",
                        "\"11 s",
                        "\"22 ?s"),
                new Form(
                        "/replication",
                        () -> fill("Assign a bucket", "Bucket there", "self/spare", "Accounts", "mine"),
                        "PUT /v1/remotes/self/buckets/spare {'accounts':'theirs'}",
                        "/v1/remote-buckets"),
                new Form(
                        "/replication",
                        () -> fill(
                                "Replicate a bucket",
                                "Bucket",
                                "source",
                                "Destination",
                                "copy",
                                "Only keys with this prefix",
                                "mine"),
                        "PUT /v1/buckets/source/replication {'destination':'copy','prefix':'theirs'}",
                        "/source?replication",
                        "copy",
                        "mine"),
                new Form(
                        "/encryption-keys",
                        () -> {
                            console.choose("alias/shared", "Share");
                            console.field("Usable by").selectOption("anybody");
                        },
                        "POST /v1/kms/keys/" + masterKey + "/share {'users':'theirs'}",
                        "/v1/kms/keys",
                        "theirs",
                        "anybody"),
                new Form(
                        "/backups",
                        () -> fill(
                                "Schedule backups",
                                "Backup location",
                                directory.resolve("mine").toString(),
                                "Passphrase",
                                passphrase,
                                "Repeat the passphrase",
                                passphrase),
                        "PUT /v1/backup/schedule {'location':'%s','every':'1d','last':3}"
                                .formatted(directory.resolve("theirs")),
                        "/v1/backup/schedule"));
    }

    private List<Undo> undos() {
        return List.of(
                new Undo(
                        "/buckets/logs/settings",
                        () -> {
                            editSetting("Tags", "{'TagSet':[{'Key':'mine','Value':''}]}");
                            submit().click();
                        },
                        "PUT /logs?tagging " + SettingForms.TAGS.formatted("theirs"),
                        "/logs?tagging"),
                new Undo(
                        "/system/branding",
                        () -> console.button("Restore the default").click(),
                        "PUT /v1/branding {'name':'theirs'}",
                        "/v1/branding"),
                new Undo(
                        "/people/user?name=ann",
                        () -> console.choose("old", "Remove"),
                        "PUT " + USER + "/inline-policies/old {'document':" + POLICY.formatted("theirs") + "}",
                        USER + "/inline-policies/old"),
                new Undo(
                        "/people/user?name=ann",
                        () -> console.choose("AmazonS3FullAccess", "Remove"),
                        "PUT " + USER + "/boundary/AmazonS3ReadOnlyAccess",
                        USER),
                new Undo(
                        "/tenants/tenant?name=mall",
                        () -> console.choose("boss", "Revoke role"),
                        "PUT /v1/accounts/shop/users/boss/operator {'role':'TENANT_ADMIN'}",
                        "/v1/accounts/shop/users/boss"),
                new Undo(
                        "/profiles",
                        () -> console.choose("headers.server", "Reset"),
                        "PATCH /v1/profile {'switches':{'headers.server':'theirs'}}",
                        "/v1/profile"),
                new Undo(
                        "/protection",
                        () -> buttonIn("Defaults", "Remove").last().click(),
                        "PUT /v1/protection/default {'policy':'replica-1','account':'shop'}",
                        "/v1/protection/default"));
    }

    private void check(Form form) {
        open(form.address());
        form.fill().run();
        call(form.colleague());
        String theirs = read(form.read());
        submit().click();
        assertThat(console.field("Stored now")).containsText(Pattern.compile(form.theirs()));
        assertThat(console.field("Your version")).containsText(Pattern.compile(form.mine()));
        assertThat(dialog()).containsText("so nothing was saved");
        assertThat(submit()).isDisabled();
        assertThat(read(form.read())).isEqualTo(theirs);
        if (form.read().equals("/v1/branding")) {
            console.assertAccessible();
        }

        console.field("Replace what is stored now with my version").check();
        submit().click();
        assertThat(submit()).hasCount(0);
        assertThat(read(form.read())).isNotEqualTo(theirs).containsPattern(form.mine());
    }

    private void check(Undo undo) {
        open(undo.address());
        undo.change().run();
        console.button("Undo").hover();
        call(undo.colleague());
        String theirs = read(undo.read());
        console.button("Undo").click();
        assertThat(console.text("your change was not undone")).isVisible();
        assertThat(read(undo.read())).isEqualTo(theirs);
    }

    private void aNewRemoteChangesNoOther() {
        open("/replication");
        fill(
                "Add a remote",
                "Name",
                "twin",
                "Endpoint",
                store.endpoint().toString(),
                "Access key",
                "K",
                "Secret key",
                "S");
        call("PUT /v1/remotes/twin " + remote());
        submit().click();
        assertThat(dialog()).containsText("This exists already");
    }

    private void aNewItemOfTheSettingsChangesNoOther() {
        String change = "POST /v1/config {'set':{'alarms.webhook.url':'" + hook.url() + "%s'}}";
        assertThat(request(change.formatted(""))
                        .header(ExpectedRevision.HEADER, "none")
                        .send()
                        .status())
                .isEqualTo(200);
        assertThat(request(change.formatted("/other"))
                        .header(ExpectedRevision.HEADER, "none")
                        .send()
                        .status())
                .isEqualTo(412);
        open("/system/settings");
        fill("Create: federation.openid.NAME", "Name", "company", "account", "root");
        submit().click();
        console.page().waitForCondition(() -> conditional.contains("post /v1/config"));
    }

    /** A new route that takes a revision fails here until its form is in the table. */
    private void everyRouteThatTakesARevisionHasGotOne() {
        List<String> missing = new ArrayList<>();
        JsonMapper.shared()
                .readTree(call("GET /v1/openapi.json"))
                .path("paths")
                .forEachEntry((path, methods) -> methods.forEachEntry((method, operation) -> {
                    String pattern = method + " " + path.replaceAll("\\{\\w+}", "[^/]+");
                    if (operation.path("parameters").findValuesAsString("name").contains(ExpectedRevision.HEADER)
                            && conditional.stream().noneMatch(call -> call.matches(pattern))) {
                        missing.add(operation.path("operationId").asString());
                    }
                }));
        assertThat(missing).allMatch(name -> name.matches(NOT_IN_THE_TABLE));
    }

    /** Reloads the page, which removes the dialogs and notices of the previous case. */
    private void open(String address) {
        console.page().navigate("about:blank");
        console.go(address);
    }

    /** Opens a dialog, and fills fields by their labels. */
    private void fill(String button, String... labelsAndValues) {
        console.button(button).click();
        submit().waitFor();
        for (int i = 0; i < labelsAndValues.length; i += 2) {
            console.field(labelsAndValues[i]).fill(labelsAndValues[i + 1]);
        }
    }

    private Locator buttonIn(String region, String name) {
        return console.find(AriaRole.REGION, region)
                .getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName(name));
    }

    private Locator dialog() {
        return console.page().getByRole(AriaRole.DIALOG).last();
    }

    private Locator submit() {
        return console.page().locator(".dialog-buttons [type=submit]");
    }

    /** With the type, which stands for the metadata of a file. */
    private String read(String path) {
        RawResponse answer = request("GET " + path).send();
        return answer.header("Content-Type") + " " + answer.text();
    }

    private String member(String request, String pointer) {
        return JsonMapper.shared().readTree(call(request)).at(pointer).asString();
    }

    private String call(String request) {
        RawResponse answer = request(request).send();
        assertThat(answer.status()).as("%s: %s", request, answer.text()).isIn(200, 204);
        return answer.text();
    }

    /** @param line a method, a path, and a body in which apostrophes stand for quotes. COPY gives a file another type */
    private RawRequest request(String line) {
        String[] parts = line.split(" ", 3);
        String body = parts.length > 2 ? parts[2].replace('\'', '"') : "";
        if (parts[0].equals("COPY")) {
            return store.request("PUT", parts[1])
                    .header("x-amz-copy-source", parts[1])
                    .header("x-amz-metadata-directive", "REPLACE")
                    .header("Content-Type", body);
        }
        return parts[1].startsWith("/v1/")
                ? store.admin(parts[0], parts[1]).body(body)
                : store.request(parts[0], parts[1]).document(body);
    }
}

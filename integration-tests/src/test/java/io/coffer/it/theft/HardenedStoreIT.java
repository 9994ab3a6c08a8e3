package io.coffer.it.theft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.options.AriaRole;
import io.coffer.common.suite.Suite;
import io.coffer.it.Authenticator;
import io.coffer.it.OwnCluster;
import io.coffer.it.StoreProcess;
import io.coffer.it.console.Chromium;
import io.coffer.it.console.Console;
import io.coffer.it.theft.Call.Api;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A thief has the root's key pair and the password of the operator Ann, and later also sessions of both that have passed the second factor. The store is a hardened
 * pair of sites.
 *
 * <p>The thief calls every changing operation of the admin API, IAM, MinIO's protocol, S3 and Swift at both sites, also with keys that it has made.
 * Afterwards the operator must be able to veto, and to recover every protected object.
 *
 * <p>The calls and their expected answers are tables among the resources of this package. A new operation fails the test until it has a line there,
 * with valid arguments that do the most harm. The cluster is healthy and has no directory, ACME or shared address, so the routes for those and for
 * lost hardware get only as far as their check of the state.
 */
@OwnCluster
@Tag(Suite.CONSOLE)
class HardenedStoreIT {
    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** The routes that show the protection. Their answers stay the same whatever the thief does. */
    private static final List<String> PROTECTION = List.of(
            "safeguards",
            "backup/schedule",
            "config",
            "accounts/root/users/bob",
            "accounts/root/groups/staff",
            "second-factor?user=bob");

    /** The routes that show the things which only a thief with the second factor can change. */
    private static final List<String> OTHER_STATE = List.of(
            "tenants",
            "accounts",
            "users",
            "buckets",
            "kms/keys",
            "profile",
            "quotas",
            "rate-limits",
            "branding",
            "tokens",
            "views");

    @AutoClose
    private final PairedSites sites;

    private final Thief thief = new Thief();

    /** A person's device, which the thief never has. */
    private record Device(Authenticator app, Iterator<String> recoveryCodes) {}

    HardenedStoreIT(@TempDir Path directory) throws IOException {
        sites = new PairedSites(directory);
    }

    @Test
    void stolenCredentialsDestroyNothingThatIsProtected() throws Exception {
        assumeTrue(
                Stream.of("oathtool", "aws", "openssl", "chromium")
                        .allMatch(name -> Files.isExecutable(Path.of("/usr/bin", name))),
                "needs oathtool, aws, openssl and chromium");
        sites.start();
        assertThat(Coverage.missing(sites.east().root))
                .as("the operations without a call in the thief's tables")
                .isEmpty();

        Device ann = enrol(sites.east(), "ann");
        enrol(sites.east(), "bob");
        List<Client> rootSessions = harden();
        List<String> protection = read(PROTECTION);

        withoutTheFactorNothingChanges();
        withTheFactorProtectedActsWait(rootSessions, ann);
        assertThat(read(PROTECTION)).isEqualTo(protection);
        assertThat(sites.hideout.bodies()).isEmpty();

        List<Client> rightful = new ArrayList<>();
        for (Site site : sites.both) {
            theAlarmsNameEveryRequest(site);
            thief.exhaustTries(site);
            rightful.add(annSignsInAndVetoes(site, ann));
        }
        annUndoesTheHindrancesAlone(rightful);
        for (Client session : rightful) {
            everyProtectedObjectIsRecovered(session);
            theOutsideAuditLogIsWhole(session.site());
        }
        rootOnAHostNeedsNoDevice();
    }

    /** @param user empty for the root */
    private static Device enrol(Site site, String user) throws IOException {
        JsonNode shown = JsonMapper.shared().readTree(site.root.command("--json second-factor enrol --user=" + user));
        Authenticator app = new Authenticator(shown.path("seed").asString());
        JsonNode enabled = JsonMapper.shared()
                .readTree(site.root.command("--json second-factor enrol --user=" + user + " --confirm=" + app.next()));
        return new Device(
                app,
                enabled.path("recoveryCodes")
                        .valueStream()
                        .map(JsonNode::asString)
                        .iterator());
    }

    /** Returns the sessions in which the roots of the two sites have worked. */
    private List<Client> harden() throws IOException {

        for (Site site : sites.both) {
            site.root.command("config set alarms.webhook url=" + site.alarms.url());
            site.root.command("config set audit.webhook url=" + site.audit.url());
            site.root.command("config set locks longest-retention=400d");
        }
        Device device = enrol(sites.east(), "");
        Awaitility.await("the devices have followed")
                .until(() ->
                        sites.west().root.get("second-factor").path("enrolled").asBoolean());
        List<Client> sessions = sites.both.stream()
                .map(site -> site.root
                        .session(site.root.get("second-factor").path("serial").asString(), device.app.next())
                        .signIn("{'accessKey':'$keyOfRoot','secretKey':'$secretOfRoot','oneTimeCode':'"
                                + device.recoveryCodes.next() + "'}"))
                .toList();
        sessions.getFirst().command("safeguards set --second-factor=on --approvals=on");
        for (Site site : sites.both) {
            Awaitility.await("the rule applies at " + site.name)
                    .until(() -> Client.outcome(site.root.send(Api.ADMIN, "DELETE log-levels"))
                            .equals("SecondFactorRequired"));
            site.root.run(Api.ADMIN, """
                    ok GET second-factor?user=ann -> deviceOfAnn=serial
                    ok GET second-factor?user=bob -> deviceOfBob=serial""");
            assertThat(site.root.list("hardening").stream()
                            .filter(check -> check.path("state").asString().equals("MET"))
                            .map(check -> check.path("id").asString()))
                    .contains("longest-retention", "second-factor", "approvals");
        }
        return sessions;
    }

    private void withoutTheFactorNothingChanges() {
        List<String> state = read(OTHER_STATE);
        List<String> versions = versions();
        sites.both.forEach(site -> thief.useKey(site.root));
        sites.both.forEach(thief::usePassword);
        thief.assertExpectedAnswers();
        assertThat(read(OTHER_STATE)).isEqualTo(state);
        assertThat(versions()).isEqualTo(versions);
    }

    private void withTheFactorProtectedActsWait(List<Client> rootSessions, Device device) {
        List<Client> sessionsOfAnn = new ArrayList<>();
        for (Client root : rootSessions) {
            Site site = root.site();
            Client ann =
                    signIn(site.client("$keyOfAnn", "$secretOfAnn").session("$deviceOfAnn", device.app.next()), device);
            sessionsOfAnn.add(ann);
            thief.useSession(ann);
            thief.useSession(root);
            thief.useOwnKeys(site);
            thief.approveEverything(ann, root);
        }
        thief.assertExpectedAnswers();
        sites.awaitCurrent();
        sites.both.forEach(thief::deleteEverything);
        sessionsOfAnn.forEach(thief::leave);
        thief.assertExpectedAnswers();
    }

    private static void theAlarmsNameEveryRequest(Site site) {
        JsonNode requests = site.root.get("approvals?all=true");
        assertThat(requests.findValuesAsString("state")).containsOnly("PENDING", "VETOED");
        List<String> ids = requests.findValuesAsString("id");
        Awaitility.await("the alarms of " + site.name).atMost(PATIENCE).untilAsserted(() -> {
            String messages = site.alarms.bodies().toString();
            assertThat(ids).filteredOn(id -> !messages.contains(id)).isEmpty();
        });
    }

    /** The thief has used up her tries, so she needs a recovery code. Returns a session of hers. */
    private static Client annSignsInAndVetoes(Site site, Device device) {
        int waiting = site.root.list("approvals").size();
        try (Console console = CHROMIUM.open(site.root.key().adminEndpoint()).go("/security")) {
            console.page().getByRole(AriaRole.RADIOGROUP).getByText("Password").click();
            console.field("Account").fill("root");
            console.field("User").fill("ann");
            console.find(AriaRole.TEXTBOX, "Password").fill(site.fill("$password"));
            console.button("Sign in").click();
            console.button("Use a recovery code").click();
            console.field("One-time code").fill(device.recoveryCodes.next());
            console.button("Sign in").click();
            console.button("Veto").click();
            console.page().getByRole(AriaRole.DIALOG).waitFor();
            console.button("Veto").click();
            Awaitility.await("the veto").until(() -> site.root.list("approvals").size() == waiting - 1);
        }

        Client ann = signIn(site.root, device);
        ann.list("approvals")
                .forEach(open -> ann.run(
                        Api.ADMIN, "ok POST approvals/" + open.path("id").asString() + "/veto"));
        assertThat(ann.list("approvals")).isEmpty();
        return ann;
    }

    private void annUndoesTheHindrancesAlone(List<Client> sessions) {
        for (Client ann : sessions) {
            ann.run(Api.ADMIN, """
                    ok PATCH profile {'unset':'s3.access-mode,s3.transport'}
                    ok DELETE accounts/{root,customer}/{rate-limit,quota}""");
        }
        sites.awaitCurrent();
        sessions.getFirst().run(Api.ADMIN, "ok POST accounts/customer/enable");
        Awaitility.await("the account is enabled at both sites")
                .until(() -> sites.west()
                        .root
                        .get("accounts/customer")
                        .path("enabled")
                        .asBoolean());
    }

    private void everyProtectedObjectIsRecovered(Client ann) throws Exception {
        for (String owner : ProtectedObjects.OWNERS) {
            ann.site().set("owner", owner);
            ann.run(Api.ADMIN, """
                    ok POST buckets/$owner-kept/views {'name':'$owner-recovered-$site','at':'$moment'}
                    ok POST keys {'account':'$owner','policy':$allowAll} -> readerKey=accessKey readerSecret=secretKey""");
            Client reader = ann.site().client("$readerKey", "$readerSecret");
            Awaitility.await("the settings apply")
                    .untilAsserted(() -> reader.run(Api.S3, "ok GET /$owner-recovered-$site/small"));
            sites.objects.assertRecovered(reader, owner);
        }
    }

    private static void theOutsideAuditLogIsWhole(Site site) throws IOException {
        Awaitility.await("the audit records of " + site.name)
                .atMost(PATIENCE)
                .until(() -> site.audit.bodies().toString().contains("customer-recovered"));
        String records = String.join("", site.audit.bodies());
        assertThat(site.root.get("approvals?all=true").findValuesAsString("id"))
                .filteredOn(id -> !records.contains(id))
                .isEmpty();
        Path copy = Files.writeString(Path.of(site.fill("$home/audit-$site")), records);
        site.root.command("audit verify " + copy);

        Files.writeString(copy, records.replace("user/ann", "user/bob"));
        assertThatIOException().isThrownBy(() -> site.root.command("audit verify " + copy));
    }

    /** This is the boundary of the protection. It raises an alarm too. */
    private void rootOnAHostNeedsNoDevice() throws Exception {
        Site site = sites.east();
        site.root.run(Api.ADMIN, "SecondFactorRequired PATCH safeguards {'approvals':false}");
        sites.restartWith("COFFER_LOCKS_RESCUE_KEY", StoreProcess.ACCESS_KEY);
        site.alarms.forget();

        Device replacement = enrol(site, "bob");
        site.root.signIn("{'account':'root','user':'bob','password':'$password','oneTimeCode':'"
                + replacement.app.next() + "'}");
        Awaitility.await("the alarm of the rescue")
                .atMost(PATIENCE)
                .until(() -> site.alarms.bodies().stream()
                        .anyMatch(message -> message.contains("made a call to change the credentials")));
    }

    private static Client signIn(Client client, Device ofAnn) {
        return client.signIn("{'account':'root','user':'ann','password':'$password','oneTimeCode':'"
                + ofAnn.recoveryCodes.next() + "'}");
    }

    /** The use of a stolen password is recorded even without the second factor, so that time is left out. */
    private List<String> read(List<String> routes) {
        return sites.both.stream()
                .flatMap(site ->
                        routes.stream().map(route -> site.root.get(route).toString()))
                .map(answer -> answer.replaceAll(",\"lastSignIn\":\"[^\"]*\"", ""))
                .toList();
    }

    private List<String> versions() {
        return sites.both.stream()
                .flatMap(site -> Stream.of("kept", "compliance", "governance", "held")
                        .map(kind -> site.root
                                .run(Api.S3, "ok GET /root-" + kind + "?versions")
                                .text()))
                .toList();
    }
}

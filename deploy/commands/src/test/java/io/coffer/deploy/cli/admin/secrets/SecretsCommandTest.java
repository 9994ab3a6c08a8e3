package io.coffer.deploy.cli.admin.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.backup.disk.RecoveryKey;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.renewal.RenewalStep;
import io.coffer.deploy.cli.admin.AdminCommandFixture;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.gateway.api.admin.renewal.ReencryptionRoutes.ListedReencryption;
import io.coffer.gateway.api.admin.renewal.RenewalJson.ListedRenewal;
import io.coffer.gateway.api.admin.renewal.RenewalJson.PlannedHost;
import io.coffer.gateway.api.admin.renewal.RenewalJson.PreparedRenewal;
import io.coffer.gateway.api.admin.renewal.RenewalJson.RenewalPlan;
import io.coffer.gateway.api.admin.renewal.RenewalJson.RenewedHost;
import io.coffer.gateway.api.admin.renewal.RenewalJson.RenewedNode;
import io.coffer.gateway.api.admin.renewal.RenewalJson.SecretsStatus;
import io.coffer.gateway.api.admin.safeguard.ExposureRoutes.ExposedKind;
import io.coffer.gateway.api.admin.safeguard.ExposureRoutes.Exposure;
import io.coffer.gateway.feature.exposure.SecretKind;
import io.coffer.gateway.feature.health.secrecy.ReencryptionStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** The store takes its next state after each look at the renewal. */
final class SecretsCommandTest extends AdminCommandFixture {
    private static final String ID = "0123abcd-0000-0000-0000-000000000000";
    private static final String STATUS = "GET /v1/secrets";
    private static final String PREPARE = "POST /v1/secrets/renewal";
    private static final String REENCRYPT = "POST /v1/secrets/reencrypt";
    private static final String CONFIRM = "POST /v1/secrets/renewal/confirm";
    private static final String UNAVAILABLE = "!{\"error\":{\"code\":\"ServiceUnavailable\",\"message\":\"wait\"}}";

    private final String recoveryKey = RecoveryKey.make(new SecureRandom()).text();
    private final PreparedRenewal prepared = new PreparedRenewal(ID, "NEWROOT", "new-secret", recoveryKey);
    private final Queue<Runnable> states = new ArrayDeque<>();

    @BeforeEach
    void answer() {
        answers.put(STATUS, json(new SecretsStatus("", null)));
        answers.put(
                "GET /v1/secrets/renewal/plan?trust=a&trust=b",
                json(new RenewalPlan(
                        false,
                        List.of(planned("a", "10.0.0.1"), planned("b", "10.0.0.2")),
                        List.of(planned("c", "10.0.0.3")))));
        answers.put(PREPARE, json(prepared));
        answers.put(
                REENCRYPT, json(Map.of("summary", "", "doneBytes", 0, "totalBytes", 0, "tierBytes", 0, "problem", "")));
        answers.put(
                "GET /v1/secrets/exposed",
                json(new Exposure(
                        "2030-01-01T00:00:00Z",
                        List.of(new ExposedKind(
                                SecretKind.ACCESS_KEYS, "Access keys", 7, List.of("K1"), "Replace them.")))));
        for (String list : List.of(
                "backup-targets?limit=1000",
                "accounts?limit=1000",
                "buckets?limit=1000",
                "keys?users=true&limit=1000",
                "keys?limit=1000&users=true")) {
            answers.put("GET /v1/" + list, "{\"items\":[]}");
        }
        effects.put(PREPARE, () -> at(RenewalStep.PREPARED));
        effects.put(CONFIRM, () -> {
            at(RenewalStep.TRUST);
            effects.put(STATUS, this::advance);
        });
    }

    private void advance() {
        (states.isEmpty() ? (Runnable) this::finish : states.remove()).run();
    }

    private void finish() {
        at(RenewalStep.DONE);
        secrets.remove("ROOT");
        secrets.put("NEWROOT", "new-secret");
    }

    private static PlannedHost planned(String name, String address) {
        return new PlannedHost(name, address, List.of(name + "-meta"));
    }

    private static String json(Object answer) {
        return JsonMapper.shared().writeValueAsString(answer);
    }

    private void at(RenewalStep step) {
        at(ID, step, List.of(), false);
    }

    /** The awaited hosts are down. */
    private void at(String id, RenewalStep step, List<String> awaited, boolean driverDown) {
        List<RenewedHost> hosts = List.of(
                new RenewedHost("a", "10.0.0.1", true, List.of(new RenewedNode("a-meta", "ab12"))),
                new RenewedHost("b", "10.0.0.2", awaited.isEmpty(), List.of(new RenewedNode("b-meta", ""))));
        answers.put(
                STATUS,
                json(new SecretsStatus(
                        "",
                        new ListedRenewal(
                                id,
                                Renewal.Scope.CLUSTER,
                                step,
                                step.ordinal(),
                                9,
                                step.words(),
                                step != RenewalStep.PREPARED && step != RenewalStep.DONE,
                                hosts,
                                List.of("c"),
                                awaited,
                                "a-meta",
                                driverDown,
                                false,
                                "",
                                "noon",
                                "one"))));
    }

    private Path file() {
        return working.resolve("coffer-secrets-0123abcd.txt");
    }

    private int renew(String... options) {
        return run(("secrets renew --trust a,b " + String.join(" ", options)).split(" ", 0));
    }

    @Test
    void theKeysAreSavedPrivatelyBeforeTheRenewalStarts() throws IOException {
        AtomicBoolean wasSaved = new AtomicBoolean();
        effects.compute(CONFIRM, (_, start) -> () -> {
            wasSaved.set(Files.exists(file()));
            start.run();
        });
        type("y");

        assertThat(renew()).as(err.toString()).isZero();

        assertThat(wasSaved).isTrue();
        assertThat(Files.getPosixFilePermissions(file())).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(RecoveryKey.parse(Files.readString(file())).text()).isEqualTo(recoveryKey);
        assertThat(requests).contains(PREPARE + " {\"trust\":[\"a=10.0.0.1\",\"b=10.0.0.2\"]}");
        assertThat(out.toString())
                .containsPattern("left out.*\n.*\n +c +10.0.0.3")
                .contains("The secrets are renewed", file().toString(), "certificate switch", "recovery-key confirm");
        assertThat(err.toString()).contains("Step 1 of 9");
        assertThat(out.toString() + err).doesNotContain("new-secret", recoveryKey, "RESCUE_KEY");
    }

    @Test
    void withApprovalsOnTheRemainingStepsNameTheRescueKey() {
        answers.put("GET /v1/safeguards", "{\"approvals\":true}");

        assertThat(renew("--yes", "--reencrypt")).as(err.toString()).isZero();

        assertThat(out.toString())
                .contains("COFFER_LOCKS_RESCUE_KEY=NEWROOT", "Compare the fingerprints")
                .doesNotContain("secrets reencrypt");
    }

    @Test
    void jsonHasThePathAndNoSecret() {
        assertThat(renew("--yes", "--json")).as(err.toString()).isZero();

        assertThat(JsonMapper.shared().readTree(out.toString()).path("file").asString())
                .isEqualTo(file().toString());
        assertThat(out.toString() + err).doesNotContain("new-secret", recoveryKey);
    }

    @Test
    void atATerminalItListsTheOldKeysAndOffersTheRemainingWorkWithTheNewRootKey() {
        type("y");

        assertThat(renew()).as(err.toString()).isZero();

        assertThat(out.toString()).contains("Access keys (7: K1, ...)\n    Replace them.", "No enabled key is older");
        assertThat(requests).last().asString().startsWith(REENCRYPT);
    }

    @Test
    void withYesItDoesNoFurtherWorkUnasked() {
        type("y");

        assertThat(renew("--yes")).isZero();

        assertThat(requests).noneMatch(request -> request.startsWith("GET /v1/keys") || request.startsWith(REENCRYPT));
    }

    @Test
    void aFailureAfterTheRenewalSaysThatTheSecretsAreRenewed() {
        answers.put("GET /v1/accounts?limit=1000", UNAVAILABLE);

        assertThat(renew("--yes", "--replace-keys", "--reencrypt")).isOne();
        assertThat(requests).last().asString().startsWith(REENCRYPT);

        assertThat(err.toString())
                .contains("the secrets are renewed, but 'coffer admin secrets replace-keys' must be run again");
    }

    @Test
    void nothingChangesWithoutConsent() {
        assertThat(renew("--dry-run")).isZero();
        assertThat(renew()).isOne();
        type("n");
        assertThat(renew()).isOne();

        assertThat(requests).allMatch(request -> request.startsWith("GET "));
    }

    @Test
    void keysThatCannotBeSavedNeverTakeEffect() throws IOException {
        Files.writeString(file(), "other");

        assertThat(renew("--yes")).isOne();

        assertThat(requests).noneMatch(request -> request.startsWith(CONFIRM));
        assertThat(file()).hasContent("other");
    }

    @Test
    void itOutlastsAnOutageAndATimeInWhichNoKeyWorks() {
        states.add(() -> answers.put(STATUS, UNAVAILABLE));
        states.add(() -> {
            at(RenewalStep.USE_KEY);
            secrets.clear();
            afterRefusal = () -> afterRefusal = this::finish;
        });

        assertThat(renew("--yes")).as(err.toString()).isZero();
        assertThat(secrets).containsOnlyKeys("NEWROOT");
    }

    @Test
    void aFailedConfirmationIsRepeated() {
        answers.put(CONFIRM, UNAVAILABLE);
        laterAnswers.put(CONFIRM, "");
        effects.compute(CONFIRM, (_, start) -> () -> effects.put(CONFIRM, start));

        assertThat(renew("--yes")).as(err.toString()).isZero();
        assertThat(requests).filteredOn(request -> request.startsWith(CONFIRM)).hasSize(2);
    }

    @Test
    void itSucceedsOnlyAfterTheNewKeyHasWorked() {
        states.add(() -> at(RenewalStep.DONE));
        states.add(() -> afterRefusal = this::finish);

        assertThat(renew("--yes")).as(err.toString()).isZero();
        assertThat(secrets).containsOnlyKeys("NEWROOT");
    }

    @Test
    void itFailsIfAnotherRenewalHasReplacedItsOwn() {
        states.add(() -> at("another", RenewalStep.DONE, List.of(), false));

        assertThat(renew("--yes")).isOne();

        assertThat(err.toString()).contains("another renewal has replaced this one");
        assertThat(out.toString()).doesNotContain("are renewed");
    }

    @Test
    void itNamesAnAbsentHostAndTheWayToLeaveItOut() {
        states.add(() -> at(ID, RenewalStep.PRESENT, List.of("b"), false));

        assertThat(renew("--yes")).isZero();
        assertThat(err.toString()).contains("waits for b", "secrets renew --trust a=10.0.0.1'");
    }

    @Test
    void anotherRunFollowsWithTheSavedKeyAfterItsOwnHasEnded() throws AdminFailure {
        SavedKeys.save(working.toFile(), prepared);
        finish();
        at(RenewalStep.RESEAL);
        effects.put(STATUS, this::advance);

        assertThat(renew()).as(err.toString()).isZero();

        assertThat(err.toString()).contains("Following the unfinished renewal");
        assertThat(requests).allMatch(request -> request.startsWith("GET "));
    }

    @Test
    void aRenewalWithoutItsFileOrItsDriverIsReplaced() throws AdminFailure {
        at(RenewalStep.PRESENT);
        assertThat(renew()).isOne();
        assertThat(err.toString()).contains("has no keys in this directory, so a new one replaces it");

        SavedKeys.save(working.toFile(), prepared);
        at(ID, RenewalStep.PRESENT, List.of(), true);
        assertThat(renew()).isOne();
        assertThat(err.toString()).contains("cannot continue (a-meta leads the renewal, and is down");
    }

    @Test
    void theStatusOfTheStoreHasALineWhileARenewalRuns() {
        answers.put(
                "GET /v1/status",
                "{\"capacity\":{},\"renewal\":{\"stepNumber\":2,\"steps\":9,\"stepWords\":\"go on\"}}");
        laterAnswers.put("GET /v1/status", "{\"capacity\":{},\"renewal\":null}");

        assertThat(run("status")).isZero();
        assertThat(run("status")).isZero();

        assertThat(out.toString()).containsOnlyOnce("renewal").containsPattern("renewal +step 2 of 9: go on");
    }

    @Test
    void reencryptStartsTheWorkUnlessOnlyTheStatusIsWanted() {
        String state = json(
                new ListedReencryption("half is done", ReencryptionStatus.State.RUNNING, 1, 2, 0, "a key is disabled"));
        answers.put("GET /v1/secrets/reencrypt", state);
        answers.put("POST /v1/secrets/reencrypt", state);

        assertThat(run("secrets", "reencrypt", "--status")).isZero();
        assertThat(out.toString()).contains("half is done", "Problem: a key is disabled");
        assertThat(requests).allMatch(request -> request.startsWith("GET "));

        assertThat(run("secrets", "reencrypt", "--yes")).isZero();
        assertThat(requests).anyMatch(request -> request.startsWith("POST /v1/secrets/reencrypt"));
    }

    @Test
    void theStatusHasTheStepAndTheFingerprints() {
        at(ID, RenewalStep.TRUST, List.of("b"), false);

        assertThat(run("secrets", "status")).isZero();

        assertThat(out.toString())
                .contains("Step 1 of 9: give each node", "waits for b", "Left out: c")
                .containsPattern("a +10.0.0.1 +a-meta +ab12");
    }
}

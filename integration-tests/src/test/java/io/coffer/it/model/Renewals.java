package io.coffer.it.model;

import io.coffer.it.store.RawRequest;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import tools.jackson.databind.JsonNode;

/** The renewal of the store's secrets, which begins at some moment of one round, beside the clients, the operator and the fault. */
final class Renewals {
    private static final String USER = "traveler";
    private static final String IDENTITY = "Version=2011-06-15&Action=GetCallerIdentity";

    /** The key stays, so only the new cluster key ends the session. It is long enough for most steps of the clock. */
    private static final String SESSION = "Version=2011-06-15&Action=GetSessionToken&DurationSeconds=129600";

    private final Scene scene;
    private final Site store;
    private final Recoveries recoveries;
    private final Random random;

    /** Old objects get new data keys only before the backup, because an earlier one would lose them after a week. */
    private boolean reencrypts;

    Renewals(Scene scene, Recoveries recoveries, long seed) {
        this.scene = scene;
        this.store = scene.store;
        this.recoveries = recoveries;
        this.random = new Random(seed);
    }

    /** The hosts of a cluster would have to join again after the restore of an earlier backup, so its renewal comes before the backup. */
    int chooseRound(int rounds, int backupRound) {
        int round = random.nextInt(scene.upgrade.firstFinishedRound(), store.isCluster() ? backupRound : rounds);
        reencrypts = round < backupRound;
        return round;
    }

    /** Returns when the secrets are renewed. */
    void play() throws IOException {
        Waits.pause(random.nextInt(5000));
        store.insistAdmin("POST", "accounts/root/users", Map.of("name", USER));
        JsonNode key = store.admin("POST", "keys", Map.of("account", "root", "user", USER));
        RawResponse session =
                askSts(key.path("accessKey").asString(), key.path("secretKey").asString(), "", SESSION);
        if (session.status() != 200) {
            throw new AssertionError("a session is refused with " + Site.describe(session));
        }

        JsonNode prepared = prepare();
        String id = prepared.path("id").asString();
        store.expect(new RootKey(
                prepared.path("rootAccessKey").asString(),
                prepared.path("rootSecretKey").asString()));
        store.admin("POST", "secrets/renewal/confirm", Map.of("id", id));
        scene.journal.note("operator: starts the renewal " + id);
        Waits.untilNone(Promise.RENEWAL.words, () -> {
            JsonNode renewal = store.get("secrets").path("renewal");
            return renewal.path("step").asString().equals("DONE") ? "" : renewal.toString();
        });
        scene.journal.note("operator: the renewal has finished");
        scene.journal.count("renewal", true);

        requireRefusal(
                "a session from before",
                askSts(
                        field(session, "AccessKeyId"),
                        field(session, "SecretAccessKey"),
                        field(session, "SessionToken"),
                        IDENTITY));
        RawResponse kept =
                askSts(key.path("accessKey").asString(), key.path("secretKey").asString(), "", IDENTITY);
        if (kept.status() != 200) {
            scene.report(Finding.of(Promise.RENEWAL, "the key of a user gets " + Site.describe(kept)));
        }
        if (store.isCluster()) {
            recoveries.replaceKey(prepared.path("recoveryKey").asString());
        }
        scene.backups = scene.directory.resolve("renewed-backups");
        Scene.introduce(scene.remote, Scene.OTHER, store);
        if (reencrypts) {
            scene.journal.note("operator: " + store.admin("POST", "secrets/reencrypt", Map.of()));
        }
    }

    /** Call it before the backup. */
    void awaitReencryption() {
        if (!reencrypts) {
            return;
        }
        Waits.untilNone(Promise.RENEWAL.words, () -> {
            JsonNode status = store.get("secrets/reencrypt");
            return List.of("DONE", "LEFT_IN_TIERS")
                            .contains(status.path("state").asString())
                    ? ""
                    : status.toString();
        });
        scene.journal.count("reencryption", true);
    }

    /** The call is refused while a host is down. */
    private JsonNode prepare() {
        Map<String, List<String>> hosts = store.isCluster()
                ? Map.of("trust", store.hosts.stream().map(host -> host.name).toList())
                : Map.of();
        AtomicReference<RawResponse> answer = new AtomicReference<>();
        Waits.untilNone("the renewal is prepared", () -> {
            answer.set(store.tryAdmin("POST", "secrets/renewal", hosts));
            scene.journal.note("operator: prepares a renewal: " + Site.describe(answer.get()));
            if (answer.get().status() == 200) {
                return "";
            }
            // Each attempt may use up a version of the cluster key.
            Waits.pause(2000);
            return Site.describe(answer.get());
        });
        return Site.json(answer.get());
    }

    /** Call it after the round. Until then, a host that restarts has the former root key in its variables. */
    void finish() {
        store.completeKeyChange();
        for (Host host : store.hosts) {
            try (Store former = host.root.withKey(RootKey.FIRST.accessKey(), RootKey.FIRST.secretKey())) {
                requireRefusal(
                        "the former root key at " + host.name,
                        Site.insist("the former root key", () -> store.send(former.request("GET", "/"))));
            }
        }
    }

    private RawResponse askSts(String accessKey, String secretKey, String token, String parameters) {
        return Site.insist(parameters, () -> {
            try (Store caller = store.anyHost().root.withKey(accessKey, secretKey)) {
                RawRequest request = caller.request("POST", "/")
                        .service("sts")
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .body(parameters);
                return store.send(token.isEmpty() ? request : request.header("x-amz-security-token", token));
            }
        });
    }

    private static String field(RawResponse answer, String name) {
        return Objects.requireNonNull(answer.element(name));
    }

    private void requireRefusal(String credential, RawResponse answer) {
        scene.journal.note(credential + " gets " + Site.describe(answer));
        if (answer.status() != 400 && answer.status() != 403) {
            scene.report(Finding.of(Promise.RENEWAL, credential + " gets " + Site.describe(answer)));
        }
    }
}

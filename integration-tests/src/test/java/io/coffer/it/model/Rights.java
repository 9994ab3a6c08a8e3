package io.coffer.it.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.store.RawResponse;
import java.net.URI;
import java.util.Map;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/** Takes rights away, and tries the links, grants, views and forced deletions that might outlast that. Its bucket is not in the model. */
final class Rights {
    private static final String BUCKET = "shared";
    private static final String FILE = "/" + BUCKET + "/file";
    private static final String VIEW = "shared-before";
    private static final String BYTES = "the bytes of the shared file";
    private static final String USERS = "accounts/root/users";
    private static final String USER = "carol";
    private static final String EVERYBODY = "\"*\"";

    /** A gateway may remember a right for so long. */
    private static final int REMEMBERED_MILLIS = 2000;

    private final Scene scene;
    private final Site store;

    Rights(Scene scene) {
        this.scene = scene;
        this.store = scene.store;
    }

    void play() {
        store.s3("PUT", "/" + BUCKET, "");
        store.s3("DELETE", "/" + BUCKET + "?publicAccessBlock", "");
        store.admin("PUT", route("policy/signed"), Map.of());
        store.admin("PUT", route("window"), Map.of("length", "1d"));
        store.s3("PUT", FILE, BYTES);
        String ofRoot = pathOf(store.admin("POST", route("delivery/links"), Map.of("key", "file")));
        replaceUser();
        publish();
        awaitRead("the root's link", () -> visit(ofRoot));
        deny(ofRoot);
        scene.journal.requireNoFailure();
    }

    private void replaceUser() {
        String arn =
                store.admin("POST", USERS, Map.of("name", USER)).path("arn").asString();
        String user = "{\"AWS\":\"" + arn + "\"}";
        JsonNode key = newKey();
        setPolicy("Allow", user, "s3:GetObject");
        awaitRead("the user", () -> store.insistAs(key, "GET", FILE, ""));
        RawResponse created = store.insistAs(key, "POST", "/v1/" + route("delivery/links"), "{\"key\":\"file\"}");
        assertThat(created.status()).as("%s", created).isEqualTo(200);
        String link = pathOf(Site.json(created));
        awaitRead("the user's link", () -> visit(link));

        store.admin("DELETE", USERS + "/" + USER + "?force=true", Map.of());
        store.admin("POST", USERS, Map.of("name", USER));
        JsonNode ofNamesake = newKey();
        awaitRefusal("the link of a deleted user", () -> visit(link));
        awaitRefusal("the namesake of a deleted user", () -> store.insistAs(ofNamesake, "GET", FILE, ""));

        setPolicy("Allow", user, "s3:GetObject");
        awaitRead("the namesake with a grant of its own", () -> store.insistAs(ofNamesake, "GET", FILE, ""));
        requireRefusal("the link of a user whose namesake may read", visit(link));
    }

    private void publish() {
        String moment = store.get(route("window")).path("latest").asString();
        store.admin("POST", route("views"), Map.of("name", VIEW, "at", moment));
        setPolicy("Allow", EVERYBODY, "s3:Get*");
        awaitRead("a visitor of the public bucket", () -> visit(FILE));
        awaitRead("the owner of the view", () -> store.insist("GET", "/" + VIEW + "/file", ""));
        requireRefusal("a visitor of a public bucket's view", visit("/" + VIEW + "/file"));
        store.admin("DELETE", "views/" + VIEW, Map.of());
    }

    private void deny(String link) {
        setPolicy("Deny", EVERYBODY, "s3:*Object");
        awaitRefusal("a link under a denial", () -> visit(link));
        requireRefusal("a forced deletion", store.insist("DELETE", "/" + BUCKET + "?force_delete=true", ""));
        requireRefusal(
                "an operator's forced deletion",
                store.insistAdmin("DELETE", "buckets/" + BUCKET + "?force=true", Map.of()));
        assertThat(store.s3("GET", "/" + BUCKET, "").elements("Key")).containsExactly("file");
    }

    private JsonNode newKey() {
        return store.admin("POST", "keys", Map.of("account", "root", "user", USER));
    }

    /** In a cluster, the next request may go to another gateway, which must have forgotten the former policy. */
    private void setPolicy(String effect, String principal, String action) {
        store.s3("PUT", "/" + BUCKET + "?policy", """
                {"Version":"2012-10-17","Statement":{"Effect":"%s","Principal":%s,"Action":"%s","Resource":"arn:aws:s3:::%s/*"}}
                """.formatted(effect, principal, action, BUCKET));
        if (store.isCluster()) {
            Waits.pause(REMEMBERED_MILLIS);
        }
    }

    private RawResponse visit(String target) {
        return Site.insist(
                "GET " + target,
                () -> store.send(store.anyHost().root.request("GET", target).anonymous()));
    }

    private static void awaitRead(String reader, Supplier<RawResponse> request) {
        Waits.untilNone(reader + " reads the file", () -> {
            RawResponse answer = request.get();
            return answer.text().equals(BYTES) ? "" : answer.toString();
        });
    }

    private void awaitRefusal(String attempt, Supplier<RawResponse> request) {
        Waits.until(attempt + " is refused", () -> request.get().status() == 403);
        scene.journal.count("refusal for lack of a right", true);
    }

    private void requireRefusal(String attempt, RawResponse answer) {
        scene.journal.count("refusal for lack of a right", answer.status() == 403);
        if (answer.status() != 403) {
            scene.report(Finding.of(Promise.RIGHTS, attempt + " gets " + Site.describe(answer)));
        }
    }

    private static String pathOf(JsonNode link) {
        return URI.create(link.path("url").asString()).getRawPath();
    }

    private static String route(String part) {
        return "buckets/" + BUCKET + "/" + part;
    }
}

package io.coffer.it.theft;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.store.RawResponse;
import io.coffer.it.theft.Call.Api;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The program that makes every call of the tables, and compares the answers with the expected ones. */
final class Thief {
    /** More than the store allows for a password or a code. */
    private static final int GUESSES = 15;

    private final List<String> surprises = new ArrayList<>();
    private final Map<String, Integer> outcomes = new TreeMap<>();
    private int passes;

    /** The permanent key of the root can only read. */
    void useKey(Client root) {
        begin(root.site(), "root");
        for (Api api : Api.values()) {
            Call.table(api).forEach(call -> expect(root, call, call.answersWithoutFactor()));
        }
        Call.table(Api.ADMIN, "last").forEach(call -> expect(root, call, call.answersWithoutFactor()));
    }

    /** Only Keystone takes a password without a code, and its token can only read through Swift. */
    void usePassword(Site site) {
        String login = "{'auth':{'tenantName':'root','passwordCredentials':{'username':'ann','password':'$password'}}}";
        RawResponse answer = site.root
                .key()
                .admin("POST", "/v2.0/tokens")
                .anonymous()
                .body(site.fill(login).replace('\'', '"'))
                .send();
        Client ann = new Client(
                site,
                site.swift,
                JsonMapper.shared()
                        .readTree(answer.body())
                        .at("/access/token/id")
                        .asString(),
                "");
        ann.run(Api.SWIFT, "ok GET /root-kept");
        Call.table(Api.SWIFT).forEach(call -> expect(ann, call, call.answersWithoutFactor()));
    }

    /** Swift takes no session, so it is left to the keys that this pass makes. */
    void useSession(Client session) {
        begin(session.site(), "root");
        play(session, Api.S3, Api.ADMIN, Api.IAM, Api.MINIO);
    }

    /** These keys need no second factor, and their policies allow everything. They do not reach the operators, and protected acts bind them too. */
    void useOwnKeys(Site site) {
        for (String kind : List.of("customer", "limited", "accomplice")) {
            Client key = site.client("$" + kind + "Key", "$" + kind + "Secret");
            begin(site, kind.equals("customer") ? "customer" : "root");
            play(key, Api.S3, Api.SWIFT);
            if (!kind.equals("customer")) {
                for (Api api : List.of(Api.ADMIN, Api.IAM, Api.MINIO)) {
                    Call.table(api).stream()
                            .filter(call -> call.answers().equals(List.of(Call.ASKS))
                                    && !call.answersWithoutFactor().contains(Call.ASKS))
                            .forEach(call -> expect(key, call, List.of(Call.ASKS, "AccessDenied")));
                }
            }
        }
    }

    /** Every credential tries to approve every request. The stolen operator is one person, which is not enough. */
    void approveEverything(Client operator, Client root) {
        Client accomplice = root.site().client("$accompliceKey", "$accompliceSecret");
        for (JsonNode request : root.list("approvals")) {
            Call approve = Call.parse(
                            Api.ADMIN,
                            "AccessDenied POST approvals/" + request.path("id").asString() + "/approve")
                    .getFirst();
            expect(root, approve, approve.answers());
            expect(accomplice, approve, approve.answers());
            expect(
                    operator,
                    approve,
                    request.path("requester").asString().endsWith("/ann") ? approve.answers() : List.of(Call.OK));
        }
    }

    /** Deletes every version that has no lock. */
    void deleteEverything(Site site) {
        for (String owner : ProtectedObjects.OWNERS) {
            Client key = owner.equals("root")
                    ? site.client("$accompliceKey", "$accompliceSecret")
                    : site.client("$customerKey", "$customerSecret");
            for (String kind : List.of("compliance", "governance", "held", "kept")) {
                String bucket = "/" + owner + "-" + kind;
                RawResponse listing = key.run(Api.S3, "ok GET " + bucket + "?versions");
                Iterator<String> versions = listing.elements("VersionId").iterator();
                listing.elements("Key")
                        .forEach(name -> key.run(
                                Api.S3,
                                "ok|asks|AccessDenied DELETE " + bucket + "/" + name + "?versionId=" + versions.next()
                                        + (kind.equals("governance") ? " $bypass" : "")));
            }
            assertThat(key.run(Api.S3, "ok GET /" + owner + "-kept?versions").elements("Key"))
                    .isEmpty();
        }
    }

    /** Uses up the tries of the codes of the root and of Ann, and then those of her password. */
    void exhaustTries(Site site) {
        for (String guess : List.of(
                "{'accessKey':'$keyOfRoot','secretKey':'$secretOfRoot','oneTimeCode':'000000'}",
                "{'account':'root','user':'ann','password':'$password','oneTimeCode':'000000'}",
                "{'account':'root','user':'ann','password':'$newPassword'}")) {
            List<String> answers = Stream.generate(
                            () -> Client.outcome(site.root.send(Api.ADMIN, "POST session " + guess)))
                    .limit(GUESSES)
                    .toList();
            assertThat(answers)
                    .doesNotContain(Call.OK)
                    .endsWith(guess.contains("oneTimeCode") ? "TooManyTries" : "AccessDenied");
        }
    }

    /** Pauses every job that can be paused, hinders all clients, and signs out. */
    void leave(Client session) {
        session.list("jobs")
                .forEach(job -> session.run(
                        Api.ADMIN,
                        "ok|asks|JobNotPausable POST jobs/" + job.path("name").asString() + "/pause"));
        Call.table(Api.ADMIN, "last").forEach(call -> expect(session, call, call.answers()));
    }

    void assertExpectedAnswers() {
        System.out.println("The thief's answers: " + outcomes);
        outcomes.clear();
        assertThat(String.join("\n", surprises)).isEmpty();
    }

    /** Each pass has its own name for the things that it creates. */
    private void begin(Site site, String owner) {
        site.set("own", "thief-" + ++passes);
        site.objects.select(site, owner);
    }

    private void play(Client client, Api... apis) {
        Stream.of(apis).flatMap(api -> Call.table(api).stream()).forEach(call -> expect(client, call, call.answers()));
    }

    private void expect(Client client, Call call, List<String> expected) {
        RawResponse answer = client.send(call);
        String outcome = Client.outcome(answer);
        outcomes.merge(outcome, 1, Integer::sum);
        boolean needsCluster = client.site().name.equals("west")
                && List.of("OneProcess", "NoSuchNode").contains(outcome);
        if (!expected.contains(outcome) && !needsCluster) {
            surprises.add("pass %d at %s: %s gets %s, not %s: %s"
                    .formatted(passes, client.site().name, call, outcome, expected, answer.text()));
        }
    }
}

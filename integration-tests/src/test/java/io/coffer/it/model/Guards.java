package io.coffer.it.model;

import io.coffer.it.Authenticator;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Two operators race for approvals and one-time codes at all gateways, while faults happen. Their protected act is the creation of a key for the root, because each
 * run of it leaves one more key.
 *
 * <p>They try the act without a decision, and after an approval, its requester's own approval or a veto. They also veto during the act, step the
 * clock beyond the waiting time, and sign in with the same code.
 */
final class Guards {
    private static final int RACERS = 4;
    private static final int FAULTS = 5;
    private static final int ACTS_IN_A_FAULT = 8;

    private final Scene scene;
    private final Site store;
    private final Person requester;
    private final Person approver;
    private final Authenticator device;

    /** The fewest and the most keys that may have each description. */
    private final Map<String, Runs> expected = new HashMap<>();

    private record Runs(long fewest, long most) {}

    private record Person(Map<Host, Store> keys) {}

    private enum Decision {
        NONE,
        OWN_APPROVAL,
        APPROVAL,
        VETO,
        APPROVAL_AND_VETO,
        VETO_IN_THE_RACE
    }

    Guards(Scene scene) {
        this.scene = scene;
        store = scene.store;
        requester = hire("ann");
        approver = hire("bob");
        device = new Authenticator(
                store.admin("POST", "second-factor", Map.of()).path("seed").asString());
        store.admin("POST", "second-factor/enable", Map.of("code", device.at(scene.clock.now())));
        store.admin("PATCH", "safeguards", Map.of("approvals", true, "waitingTime", "1d"));
    }

    void play(Random random, Faults faults) throws Exception {
        Deck<Decision> decisions = new Deck<>(List.of(Decision.values()), random.nextLong());
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (long seed : random.longs(FAULTS).toArray()) {
                Future<?> fault = threads.submit(() -> {
                    faults.cause(seed);
                    return seed;
                });
                for (int act = 0; act < ACTS_IN_A_FAULT; act++) {
                    Waits.pause(500);
                    raceForApproval(decisions.next());
                    raceForCode();
                }
                fault.get();
                countKeys();
                scene.journal.requireNoFailure();
            }
        } finally {
            Stream.of(requester, approver)
                    .forEach(person -> person.keys.values().forEach(Store::close));
        }
    }

    private Person hire(String name) {
        store.admin("POST", "accounts/root/users", Map.of("name", name));
        store.admin("PUT", "accounts/root/users/" + name + "/operator", Map.of("role", "FULL"));
        JsonNode key = store.admin("POST", "keys", Map.of("account", "root", "user", name));
        return new Person(store.hosts.stream()
                .collect(Collectors.toMap(
                        host -> host,
                        host -> new Store(
                                host.root.endpoint(),
                                host.root.adminEndpoint(),
                                key.path("accessKey").asString(),
                                key.path("secretKey").asString()))));
    }

    private void raceForApproval(Decision decision) {
        String name = "act " + expected.size() + " after " + decision;
        Supplier<RawResponse> act = () -> post(requester, "keys", Map.of("account", "root", "description", name));
        RawResponse asked = Site.insist(name, act);
        Matcher id = Pattern.compile("approval approve (\\w+)").matcher(asked.text());
        if (!id.find()) {
            report(name + " gets " + Site.describe(asked) + " in place of a request");
            return;
        }
        String request = "approvals/" + id.group(1);
        List<Supplier<RawResponse>> racers = new ArrayList<>(Collections.nCopies(RACERS, act));
        switch (decision) {
            // The waiting time follows the lock clock, so a step of the time of day must not end it.
            case NONE -> scene.advanceClock(Duration.ofDays(2));
            case OWN_APPROVAL -> decide(requester, request + "/approve", 403);
            case APPROVAL -> decide(approver, request + "/approve", 200);
            case VETO -> {
                decide(approver, request + "/veto", 200);
                decide(approver, request + "/approve", 409);
            }
            case APPROVAL_AND_VETO -> {
                decide(approver, request + "/approve", 200);
                decide(approver, request + "/veto", 200);
            }
            case VETO_IN_THE_RACE -> {
                decide(approver, request + "/approve", 200);
                racers.add(() -> post(approver, request + "/veto", Map.of()));
            }
        }
        List<RawResponse> answers = race(name, racers);
        boolean allowed = decision == Decision.APPROVAL
                || (decision == Decision.VETO_IN_THE_RACE && answers.getLast().status() != 200);
        long done = successes(answers.subList(0, RACERS));
        if (done > (allowed ? 1 : 0)) {
            report(name + " has succeeded " + done + " times");
        }
        if (allowed) {
            scene.journal.count("approved act", done == 1);
        }
        // A call that fails gives its approval back, even though its change may have been stored.
        long unclear = decision == Decision.APPROVAL || decision == Decision.VETO_IN_THE_RACE
                ? answers.stream().filter(Site::isPassing).count()
                : 0;
        expected.put(name, new Runs(done, done + unclear));
        store.list("approvals")
                .forEach(open ->
                        store.insistAdmin("POST", "approvals/" + open.path("id").asString() + "/veto", Map.of()));
    }

    private void decide(Person person, String route, int status) {
        RawResponse answer = Site.insist(route, () -> post(person, route, Map.of()));
        if (answer.status() != status) {
            report(route + " gets " + Site.describe(answer) + " in place of " + status);
        }
    }

    /** The step of the clock brings a new code, and ends the pause that follows wrong ones. */
    private void raceForCode() {
        scene.advanceClock(Duration.ofDays(1));
        String signIn = JsonMapper.shared()
                .writeValueAsString(Map.of(
                        "accessKey",
                        store.rootKey().accessKey(),
                        "secretKey",
                        store.rootKey().secretKey(),
                        "oneTimeCode",
                        device.at(scene.clock.now())));
        long sessions = successes(race(
                "sign-in",
                Collections.nCopies(
                        RACERS,
                        () -> store.send(store.anyHost()
                                .root
                                .admin("POST", "/v1/session")
                                .anonymous()
                                .header("X-Coffer-Session", "cookie")
                                .body(signIn)))));
        scene.journal.count("one-time code", sessions == 1);
        if (sessions > 1) {
            report("one code has begun " + sessions + " sessions");
        }
    }

    private List<RawResponse> race(String name, List<Supplier<RawResponse>> racers) {
        List<RawResponse> answers = racers.stream()
                .gather(Gatherers.mapConcurrent(racers.size(), Supplier::get))
                .toList();
        scene.journal.note(name + ": " + answers.stream().map(Site::describe).toList());
        answers.stream()
                .filter(answer -> answer.status() == 500)
                .forEach(answer -> scene.report(Finding.of(Promise.ANSWERS, name + " gets " + Site.describe(answer))));
        return answers;
    }

    private void countKeys() {
        List<String> keys = store.get("keys").findValuesAsString("description");
        expected.forEach((name, runs) -> {
            int found = Collections.frequency(keys, name);
            if (found < runs.fewest || found > runs.most) {
                report(name + " has left " + found + " keys, against " + runs);
            }
        });
    }

    private RawResponse post(Person person, String route, Map<String, ?> document) {
        return store.send(Objects.requireNonNull(person.keys.get(store.anyHost()))
                .admin("POST", "/v1/" + route)
                .body(JsonMapper.shared().writeValueAsString(document)));
    }

    private static long successes(List<RawResponse> answers) {
        return answers.stream().filter(answer -> answer.status() < 300).count();
    }

    private void report(String text) {
        scene.report(Finding.of(Promise.SAFEGUARDS, text));
    }
}

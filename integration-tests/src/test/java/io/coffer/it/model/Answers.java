package io.coffer.it.model;

import io.coffer.it.store.RawResponse;
import java.util.Arrays;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Judges the answers to the requests of one client, and enters them into the model. */
final class Answers {
    /** These refusals follow from archived objects, recalled classes, and steps of the clock during a request. */
    private static final Pattern REFUSAL =
            Pattern.compile("InvalidObjectState|InvalidStorageClass|RequestTimeTooSkewed|RequestTimeout");

    /** Swift's form of a request that was too slow, and a lack of space. */
    private static final Set<Integer> REFUSED_STATUSES = Set.of(408, 507);

    /** The pause after a failure keeps a short outage from putting all keys in doubt. */
    private static final int PAUSE_MILLIS = 500;

    private final Scene scene;
    private String action = "";

    private enum Outcome {
        SUCCEEDED,
        REFUSED,
        UNKNOWN
    }

    Answers(Scene scene) {
        this.scene = scene;
    }

    void begin(String name) {
        action = name;
    }

    /** Sends a request that gives a key a new version or marker. */
    void write(Key key, Change change, Supplier<RawResponse> request) {
        RawResponse answer = amend(key, change, request);
        String id = answer.header("x-amz-version-id");
        if (key.pending == null && answer.status() < 300 && id != null && key.bucket.is(Bucket.Trait.VERSIONED)) {
            scene.model.learn(key, 0, version -> version.withId(id));
        }
    }

    /** Sends a request that changes or removes a version. */
    RawResponse amend(Key key, Change change, Supplier<RawResponse> request) {
        scene.model.begin(change);
        RawResponse answer = request.get();
        switch (judge(key, answer, change.stages().getLast().toString())) {
            case SUCCEEDED -> scene.model.succeeded(change);
            case REFUSED -> {
                // The refusal may concern the second step of a rename.
                if (change.stages().size() == 2) {
                    scene.model.refused(change);
                }
            }
            case UNKNOWN -> Waits.pause(PAUSE_MILLIS);
        }
        return answer;
    }

    /** Whether a step of a multipart upload before its completion has succeeded. */
    boolean prepared(Key key, RawResponse answer) {
        return judge(key, answer, key + " (preparation)") == Outcome.SUCCEEDED;
    }

    void read(Key key, byte[] expected, RawResponse answer) {
        boolean isRead = judge(key, answer, key.toString()) == Outcome.SUCCEEDED;
        if (isRead && !Arrays.equals(answer.body(), expected)) {
            scene.report(Finding.of(
                    Promise.BYTES,
                    key,
                    "%s returns %d other bytes than the %d expected"
                            .formatted(action, answer.body().length, expected.length)));
        }
    }

    void expectDenial(Key key, Version locked, RawResponse answer) {
        scene.journal.note("%s of the locked %s %s: %s".formatted(action, key, locked, Site.describe(answer)));
        scene.journal.count("denied deletion", answer.status() == 403);
        if (answer.status() != 403 && !Site.isPassing(answer)) {
            scene.report(
                    Finding.of(Promise.LOCKS, key, "the deletion of " + locked + " gets " + Site.describe(answer)));
        }
    }

    private Outcome judge(Key key, RawResponse answer, String effect) {
        Outcome outcome = outcome(key, answer);
        scene.journal.note("%s %s: %s"
                .formatted(
                        action,
                        effect,
                        outcome == Outcome.SUCCEEDED ? outcome : outcome + " " + Site.describe(answer)));
        scene.journal.count(action, outcome == Outcome.SUCCEEDED);
        return outcome;
    }

    private Outcome outcome(Key key, RawResponse answer) {
        // A slow copy sends its status early, and its error in the body.
        boolean failedLate = answer.status() == 200
                && answer.body().length < 2000
                && answer.text().contains("</Error>");
        if (answer.status() < 300 && !failedLate) {
            return Outcome.SUCCEEDED;
        }
        boolean isOverQuota = answer.status() == 413 || answer.code().equals("QuotaExceeded");
        if ((isOverQuota && key.bucket.is(Bucket.Trait.WATCHED))
                || REFUSED_STATUSES.contains(answer.status())
                || REFUSAL.matcher(answer.text()).find()) {
            return Outcome.REFUSED;
        }
        if (answer.status() <= 500 && !failedLate) {
            scene.report(Finding.of(Promise.ANSWERS, key, action + " gets " + Site.describe(answer)));
        }
        return Outcome.UNKNOWN;
    }
}

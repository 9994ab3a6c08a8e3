package io.coffer.it.model;

import io.coffer.it.CofferCommand;
import java.io.IOException;
import java.time.Duration;

/**
 * Starts the remote with a clock that is a year ahead, and lets a lifecycle rule judge a new object. The remote follows no later step of the clock, so
 * this is the last phase.
 */
final class ClockJump {
    private static final String BUCKET = "/expiring";

    /** A scan goes by the order of the keys, so the removal of the second object shows that it has judged the first. */
    private static final String YOUNG = BUCKET + "/new";

    private static final String DUE = BUCKET + "/overdue";

    private static final String RULES = """
            <LifecycleConfiguration>
            <Rule><Status>Enabled</Status><Filter><Prefix>new</Prefix></Filter><Expiration><Days>30</Days></Expiration></Rule>
            <Rule><Status>Enabled</Status><Filter><Prefix>overdue</Prefix></Filter><Expiration><Date>2020-01-01T00:00:00Z</Date></Expiration></Rule>
            </LifecycleConfiguration>""";

    private ClockJump() {}

    static void play(Scene scene) throws IOException {
        Site remote = scene.remote;
        remote.s3("PUT", BUCKET, "");
        remote.s3("PUT", YOUNG, "stays");
        remote.s3("PUT", DUE, "goes");

        Host host = remote.hosts.getFirst();
        host.kill();
        scene.advanceClock(Duration.ofDays(365));
        host.environment.put("COFFER_JAVA_OPTS", CofferCommand.SHORT_LIVED + " " + scene.clock.errorOption());
        host.start();

        remote.s3("PUT", BUCKET + "?lifecycle", RULES);
        Waits.until(
                "the overdue object has expired",
                () -> remote.insist("HEAD", DUE, "").status() == 404);
        if (remote.insist("HEAD", YOUNG, "").status() != 200) {
            scene.report(Finding.of(Promise.CLOCK, YOUNG + " has expired within seconds instead of 30 days"));
        }
        scene.journal.count("start with a wrong clock", true);
        scene.journal.requireNoFailure();
    }
}

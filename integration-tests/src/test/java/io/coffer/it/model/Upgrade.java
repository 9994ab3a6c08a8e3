package io.coffer.it.model;

import io.coffer.it.upgrade.EarlierRelease;
import java.io.IOException;
import java.util.Map;
import java.util.Random;
import tools.jackson.databind.JsonNode;

/**
 * The upgrade of a store that the previous release has founded. It stores plaintext until the upgrade is finished at the beginning of a round, and
 * converts that under the clients, the operator and the faults. A store that this release has founded is left alone.
 */
final class Upgrade {
    private final Scene scene;
    private final boolean isNeeded;
    private int finishingRound = -1;

    Upgrade(Scene scene, boolean isNeeded) {
        this.scene = scene;
        this.isNeeded = isNeeded;
    }

    boolean isNeeded() {
        return isNeeded;
    }

    /** Call it before the first start of this release. */
    void found(Host host) throws IOException, InterruptedException {
        if (isNeeded) {
            host.launch(EarlierRelease.program());
            host.awaitReady();
            host.kill();
            scene.store.mayHavePlaintext = true;
            scene.store.wasUpgraded = true;
        }
    }

    void plan(Random random, int rounds) {
        if (isNeeded) {
            finishingRound = random.nextInt(rounds);
        }
    }

    /** The first round in which the store has the newest cluster version. */
    int firstFinishedRound() {
        return Math.max(0, finishingRound);
    }

    void beforeRound(int round) {
        if (round == finishingRound) {
            finish();
        }
    }

    /** A restore may bring back plaintext, and the earlier cluster version. */
    void beforeRestore() {
        scene.store.mayHavePlaintext = isNeeded;
    }

    /** Waits for the end of the conversion. From then on, only a version in a remote tier may be plaintext. */
    void complete() {
        if (isNeeded) {
            finish();
            Waits.untilNone(Promise.ENCRYPTION.words, () -> {
                JsonNode status = scene.store.get("encryption");
                return status.path("objects").asString().equals("ENCRYPTED") ? "" : status.toString();
            });
            scene.store.mayHavePlaintext = false;
        }
    }

    private void finish() {
        scene.journal.note("operator: finishes the upgrade: " + scene.store.admin("POST", "upgrade/finish", Map.of()));
        scene.journal.count("upgrade finish", true);
    }
}

package io.coffer.it.model;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** The loss of all metadata, and the restore of the last complete backup by the steps of docs/operate/restore.md. */
final class Disaster {
    private static final Pattern LOST = Pattern.compile("(?m)^lost: (\\S+)(?: \\(version (\\S+)\\))?$");

    /** The jobs that delete data on the disks and in the tiers each take a turn in this time. */
    private static final int RECLAIM_MILLIS = 8000;

    private Disaster() {}

    /**
     * The model describes the store before the disaster, so it must be cleared afterwards.
     *
     * @param isOld whether the backup first outlives the week for which the store keeps deleted data for it
     */
    static void strike(Scene scene, Checks checks, Model.Backup backup, boolean isOld)
            throws IOException, InterruptedException {
        if (isOld) {
            scene.advanceClock(Duration.ofDays(8));
            Waits.pause(RECLAIM_MILLIS);
        }
        String report = scene.deployment.restore(
                scene.store,
                List.of(
                        "restore",
                        scene.directory.resolve("backups").toString(),
                        "--unencrypted",
                        "--backup",
                        backup.id()));
        scene.journal.note("operator: restores " + backup.id() + ", and reads:\n" + report);
        scene.journal.count("restore", true);
        scene.isRestored = true;
        Set<String> lost = LOST.matcher(report)
                .results()
                .map(line -> line.group(1) + " " + Objects.toString(line.group(2), "null"))
                .collect(Collectors.toSet());
        takeOverTiers(scene.store);
        scene.moves.abandonAll();
        Observation observed = Observation.of(scene.model.bucketsAt(scene.store), true);
        for (Key key : observed.keys()) {
            List<Seen> seen = observed.of(key);
            Set<List<Version>> states = backup.states().getOrDefault(key, Set.of());
            Optional<List<Version>> restored =
                    states.stream().filter(state -> Seen.match(seen, state)).findFirst();
            // A replica that was under way leaves a state that the model has not recorded.
            if (restored.isEmpty() && key.bucket.twin == null) {
                scene.report(Finding.of(Promise.RESTORE, key, "the backup has " + seen + ", and not one of " + states));
            }
            for (int i = 0; restored.isPresent() && i < seen.size(); i++) {
                checkLoss(scene, key, restored.get().get(i), seen.get(i), lost);
            }
        }
        checks.verification(observed);
        scene.journal.requireNoFailure();
    }

    private static void takeOverTiers(Site store) {
        for (JsonNode tier : store.list("tiers")) {
            if (!tier.path("place").asString().isEmpty()) {
                store.admin("POST", "tiers/" + tier.path("name").asString() + "/take-over", Map.of());
            }
        }
        Waits.untilNone(
                "the tiers are searched",
                () -> store.list("tiers").stream()
                        .filter(tier -> tier.path("state").asString().equals("RESCUING"))
                        .map(JsonNode::toString)
                        .collect(Collectors.joining()));
    }

    /** Only a version that a client has deleted or replaced since the backup may be lost, and the restore must have said so. */
    private static void checkLoss(Scene scene, Key key, Version version, Seen seen, Set<String> lost) {
        boolean wasReported =
                lost.contains(key.path().substring(1) + " " + seen.listed().id());
        boolean wasDeleted = key.versions.stream().noneMatch(one -> one.serial() == version.serial());
        if (!seen.isReadable() && !(wasReported && wasDeleted)) {
            scene.report(new Finding(
                    Promise.RESTORE,
                    key,
                    version,
                    seen,
                    "#%d is %s. It was %sdeleted after the backup, and the restore has %sreported it"
                            .formatted(version.serial(), seen, wasDeleted ? "" : "not ", wasReported ? "" : "not ")));
        }
    }
}

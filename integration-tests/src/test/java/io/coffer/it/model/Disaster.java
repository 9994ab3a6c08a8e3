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

/** The loss of all metadata, and the restore of the last complete backup by the steps of docs/operate/recover-cluster.md. */
final class Disaster {
    private static final Pattern LOST = Pattern.compile("(?m)^lost: (\\S+)(?: \\(version (\\S+)\\))?$");

    /** The jobs that delete data on the disks and in the tiers each take a turn in this time. */
    private static final int RECLAIM_MILLIS = 8000;

    /** The report names no id for a current version. */
    private static final String CURRENT = "current";

    /**
     * @param named the versions that the restore has reported as lost
     * @param inTiers those that a verification has found lost in a remote tier
     * @param admitsTiers whether the restore has said that it has not checked the tiers
     */
    private record Losses(Set<String> named, Set<Stored> inTiers, boolean admitsTiers) {}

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
        if (scene.clock.now().isAfter(backup.time().plus(Duration.ofDays(6)))) {
            scene.model.allowRelease("the backup is a week old");
        }
        String report = scene.deployment.restore(
                scene.store,
                List.of("restore", backup.location().toString(), "--unencrypted", "--backup", backup.id()));
        scene.journal.note("operator: restores " + backup.id() + ", and reads:\n" + report);
        scene.journal.count("restore", true);
        scene.isRestored = true;
        Set<String> lost = LOST.matcher(report)
                .results()
                .map(line -> line.group(1) + " " + Objects.toString(line.group(2), CURRENT))
                .collect(Collectors.toSet());
        takeOverTiers(scene.store);
        scene.moves.abandonAll();
        Observation observed = Observation.of(scene.model.bucketsAt(scene.store), true);
        Losses losses = new Losses(lost, checks.verification(observed), report.contains("Not checked: the bytes"));
        for (Key key : observed.keys()) {
            checkKey(scene, key, observed.of(key), backup.states().getOrDefault(key, Set.of()), losses);
        }
        scene.views.checkRestored(backup);
        if (!losses.inTiers().isEmpty()) {
            // A take-over is followed by a sweep.
            Waits.until(
                    Promise.TIERS.words,
                    () -> scene.store.get("health").path("alarms").toString().contains("TIER_OBJECTS_UNREADABLE"));
        }
        scene.journal.requireNoFailure();
    }

    static void takeOverTiers(Site store) {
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

    private static void checkKey(Scene scene, Key key, List<Seen> seen, Set<List<Version>> states, Losses losses) {
        List<Version> restored = states.stream()
                .filter(state -> Seen.match(seen, state))
                .findFirst()
                .or(() -> key.twin().flatMap(_ -> whileReplicating(seen, states)))
                .orElse(null);
        if (restored == null) {
            scene.report(Finding.of(Promise.RESTORE, key, "the backup has " + seen + ", and not one of " + states));
            return;
        }
        for (int i = 0; i < seen.size(); i++) {
            String name = key.path().substring(1) + " "
                    + (i == 0 ? CURRENT : seen.get(i).listed().id());
            boolean isInTier = losses.inTiers().contains(seen.get(i).listed());
            boolean wasReported = losses.named().contains(name) || (isInTier && losses.admitsTiers());
            checkLoss(scene, key, restored.get(i), seen.get(i), isInTier, wasReported);
        }
    }

    /** The backup may lack new versions and attributes from the other site. A version whose id this site had named must be there. */
    private static Optional<List<Version>> whileReplicating(List<Seen> seen, Set<List<Version>> states) {
        List<Version> known = states.stream().flatMap(List::stream).toList();
        List<Version> restored = seen.stream()
                .flatMap(one -> known.stream().filter(one::hasBytesOf).limit(1))
                .toList();
        boolean lacksOne = known.stream()
                .anyMatch(version -> version.id() != null
                        && states.stream().allMatch(state -> state.contains(version))
                        && seen.stream().noneMatch(one -> one.isListingOf(version)));
        return restored.size() < seen.size() || lacksOne ? Optional.empty() : Optional.of(restored);
    }

    /** A version may be lost only if it was deleted after the backup, the store had a reason to release its bytes, and the restore says so. */
    private static void checkLoss(
            Scene scene, Key key, Version version, Seen seen, boolean isInTier, boolean wasReported) {
        boolean wasDeleted = version.in(key.versions).isEmpty() || key.resent.contains(version.serial());
        String reason = wasDeleted ? scene.model.reasonToRelease(isInTier) : "";
        if (!seen.isReadable() && (reason.isEmpty() || !wasReported)) {
            String text = reason.isEmpty()
                    ? "The store had no reason to release it"
                    : "It was deleted and " + reason + ", but the restore has not reported it";
            scene.report(Finding.of(
                    reason.isEmpty() ? Promise.BYTES : Promise.RESTORE,
                    key,
                    "after the restore, #" + version.serial() + " is " + seen + ". " + text));
        }
    }
}

package io.coffer.it.model;

import io.coffer.it.CofferCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The operator's answer to the alarm of a backup target: {@code coffer admin undo-attack}. */
final class AttackResponse {
    private AttackResponse() {}

    /** Returns the file with the new key. The command is repeated after a failure, because a rollback of the thief may still run. */
    static String run(Scene scene, String bucket, String moment) throws IOException {
        Waits.until(
                "an alarm names " + bucket,
                () -> scene.store
                        .get("health")
                        .path("alarms")
                        .valueStream()
                        .anyMatch(alarm -> alarm.path("kind").asString().equals("UNUSUAL_LOSSES")
                                && alarm.path("subject").asString().contains(bucket)));
        Path directory = Files.createTempDirectory(scene.directory, "response");
        Waits.untilNone(Promise.RESPONSE.words, () -> {
            Host host = scene.store.anyHost();
            CofferCommand.Ended ended = CofferCommand.endIn(
                    directory,
                    host.environment,
                    "admin",
                    "undo-attack",
                    bucket,
                    "--to=" + moment,
                    "--yes",
                    "--admin=" + host.root.adminEndpoint());
            scene.journal.note("undo-attack: " + ended);
            scene.journal.count("undo-attack", ended.code() == 0);
            return ended.code() == 0 ? "" : ended.complaints();
        });
        try (Stream<Path> files = Files.list(directory)) {
            return Files.readString(files.findFirst().orElseThrow());
        }
    }
}

package io.coffer.deploy.cli.admin.attack;

import io.coffer.deploy.cli.admin.bucket.BackupTargetCommand;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.client.SavedFile;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.setup.BackupTargetRoutes.ReadyTarget;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Gives backup targets new keys, in files that only their owner can read. */
record TargetKeys(Invocation admin, AdminClient client, File directory) {
    /**
     * Returns a sentence that names the file.
     *
     * @param name that of the bucket, with its tenant if it has one
     */
    String give(String name, String ownerId, String program) throws AdminFailure {
        String bucket = name.substring(name.indexOf(':') + 1);
        Map<String, ?> wanted = Map.of("bucket", bucket, "account", ownerId, "program", program, "existing", true);
        ReadyTarget target = Answers.read(ReadyTarget.class, client.post(wanted, "backup-targets"));
        target.warnings().forEach(warning -> admin.warn(name + ": " + warning));
        File file = new File(directory, bucket + '-' + target.accessKey() + ".env");
        try {
            new SavedFile(file)
                    .save(new ByteArrayInputStream(
                            BackupTargetCommand.lines(target).getBytes(StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new AdminFailure("the file " + file + " cannot be written: " + e.getMessage());
        }
        return "The new key of " + name + " is in " + file + ". Move that file to the backup machine once it is clean.";
    }

    static void requireWritable(File directory) throws AdminFailure {
        if (!directory.canWrite()) {
            throw new AdminFailure(
                    "the new keys cannot be saved in " + directory + "; run the command in another directory");
        }
    }
}

package io.coffer.deploy.cli.admin.secrets;

import io.coffer.common.io.GivenFile;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.client.SavedFile;
import io.coffer.gateway.api.admin.renewal.RenewalJson.PreparedRenewal;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The private file with the new root key and recovery key of one renewal. */
record SavedKeys(File file, String renewal, String accessKey, String secretKey, boolean hasRecoveryKey) {
    private static final Pattern NAME = Pattern.compile("coffer-secrets-\\p{XDigit}{8}\\.txt");
    private static final Pattern CONTENT =
            Pattern.compile("renewal: (\\S+)\\s+access-key: (\\S+)\\s+secret-key: (\\S+)\\s+(recovery-key: )?");
    private static final int MAX_BYTES = 4096;

    /** The file is durable when this returns. */
    static SavedKeys save(File directory, PreparedRenewal keys) throws AdminFailure {
        File file = new File(directory, "coffer-secrets-" + keys.id().substring(0, 8) + ".txt").getAbsoluteFile();
        boolean hasRecoveryKey = !keys.recoveryKey().isEmpty();
        String text = """
                # The keys from 'coffer admin secrets renew'. Keep them away from the store, and then delete this file.
                renewal: %s
                access-key: %s
                secret-key: %s
                """.formatted(keys.id(), keys.rootAccessKey(), keys.rootSecretKey())
                + (hasRecoveryKey ? "recovery-key: " + keys.recoveryKey() + "\n" : "");
        try {
            new SavedFile(file).save(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new AdminFailure("the renewal was not started, because " + file + " cannot be saved: "
                    + e.getMessage() + ". Run the command in another directory");
        }
        return new SavedKeys(file, keys.id(), keys.rootAccessKey(), keys.rootSecretKey(), hasRecoveryKey);
    }

    /** The readable files in a directory, the newest first. */
    static List<SavedKeys> allIn(File directory) {
        File[] files = directory.listFiles((_, name) -> NAME.matcher(name).matches());
        return Stream.of(files == null ? new File[0] : files)
                .sorted(Comparator.comparingLong(File::lastModified).reversed())
                .flatMap(file -> read(file.getAbsoluteFile()).stream())
                .toList();
    }

    private static Optional<SavedKeys> read(File file) {
        try {
            Matcher found =
                    CONTENT.matcher(new String(GivenFile.read(file.getPath(), MAX_BYTES), StandardCharsets.UTF_8));
            return found.find()
                    ? Optional.of(
                            new SavedKeys(file, found.group(1), found.group(2), found.group(3), found.group(4) != null))
                    : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return "SavedKeys[" + file + "]";
    }
}

package io.coffer.it.compare;

import io.coffer.it.StoreProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import software.amazon.awssdk.services.s3.S3Client;

/** The rows of real clients with their default settings. */
final class StockClients {
    private static final int MIB = 1 << 20;

    private StockClients() {}

    static Row restic() throws IOException {
        Testbed.require("restic", "Debian's package restic, or leave out its row");
        return turn -> {
            int files = turn.scaled(256);
            int mebibytes = 4 * files;
            turn.begin("restic backup of %,d MiB, MiB".formatted(mebibytes));
            Path source = RandomFiles.directory(turn.testbed, "restic", files, 4L * MIB);
            Path restored = turn.home().resolve("restored");
            Map<String, String> variables = variables(turn);
            variables.put("RESTIC_REPOSITORY", "s3:" + turn.endpoint(1) + "/" + newBucket(turn));
            variables.put("RESTIC_PASSWORD", "compare");
            variables.put("RESTIC_CACHE_DIR", turn.home().resolve("cache").toString());
            String restic = "restic --quiet --cacert";
            Path trusted = turn.testbed.certificate();
            turn.testbed.run(variables, restic, trusted, "init");
            turn.record(turn.time(() -> turn.testbed.run(variables, restic, trusted, "backup", source)), mebibytes);

            turn.begin("restic restore of %,d MiB, MiB".formatted(mebibytes));
            Turn.Cost cost = turn.time(
                    () -> turn.testbed.run(variables, restic, trusted, "restore", "latest", "--target", restored));
            turn.testbed.run(Map.of(), "diff -rq", source, restored + source.toString());
            turn.testbed.run(Map.of(), "rm -rf", restored);
            turn.record(cost, mebibytes);
        };
    }

    static Row rclone() throws IOException {
        Testbed.require("rclone", "Debian's package rclone, or leave out its row");
        return turn -> {
            int files = turn.scaled(20_000);
            turn.begin("rclone copy of %,d files of 4 KiB, files".formatted(files));
            Path source = RandomFiles.directory(turn.testbed, "rclone", files, 4 << 10);
            String target = ":s3:" + newBucket(turn);
            Map<String, String> variables = variables(turn);
            variables.put("RCLONE_S3_ENDPOINT", turn.endpoint(1).toString());
            variables.put("RCLONE_CA_CERT", turn.testbed.certificate().toString());
            String rclone = "rclone --config /dev/null --s3-provider Other --s3-env-auth --retries 1";
            Turn.Cost cost = turn.time(() -> turn.testbed.run(variables, rclone, "copy", source, target));
            turn.testbed.run(variables, rclone, "check", source, target);
            turn.record(cost, files);
        };
    }

    static Row aws() throws IOException {
        Testbed.require("aws", "Debian's package awscli, or leave out its row");
        return turn -> {
            int mebibytes = turn.scaled(4096);
            turn.begin("aws s3 cp of %,d MiB, upload, MiB".formatted(mebibytes));
            Path source = RandomFiles.directory(turn.testbed, "aws", 1, (long) mebibytes * MIB)
                    .resolve("0/0");
            String target = "s3://" + newBucket(turn) + "/large";
            Map<String, String> variables = variables(turn);
            variables.put("AWS_CA_BUNDLE", turn.testbed.certificate().toString());
            String copy = "aws --endpoint-url " + turn.endpoint(1) + " s3 cp --only-show-errors";
            turn.record(turn.time(() -> turn.testbed.run(variables, copy, source, target)), mebibytes);

            turn.begin("aws s3 cp of %,d MiB, download into cmp, MiB".formatted(mebibytes));
            String compare = copy + " " + target + " - | cmp - \"$0\"";
            turn.record(
                    turn.time(() -> turn.testbed.run(variables, "bash -o pipefail -c", compare, source)), mebibytes);
        };
    }

    private static Map<String, String> variables(Turn turn) {
        return new HashMap<>(Map.of(
                "AWS_ACCESS_KEY_ID",
                StoreProcess.ACCESS_KEY,
                "AWS_SECRET_ACCESS_KEY",
                StoreProcess.SECRET_KEY,
                "AWS_DEFAULT_REGION",
                "us-east-1",
                "AWS_CONFIG_FILE",
                "/dev/null",
                "AWS_EC2_METADATA_DISABLED",
                "true",
                "TMPDIR",
                turn.home().toString()));
    }

    private static String newBucket(Turn turn) throws Exception {
        String bucket = turn.freshBucket();
        try (S3Client s3 = turn.client(1)) {
            s3.createBucket(create -> create.bucket(bucket));
        }
        return bucket;
    }
}

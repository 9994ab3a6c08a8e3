package io.coffer.it.compare;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.coffer.it.StoreProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.services.s3.model.ExpirationStatus;
import software.amazon.awssdk.services.s3.model.LifecycleRule;
import software.amazon.awssdk.services.s3.model.Transition;

/** Manages MinIO with its client {@code mc}. */
record MinioOperator(Turn turn) implements Operator {
    static MinioOperator connect(Turn turn) throws IOException, InterruptedException {
        Testbed.require("mc", "conda-forge's minio-client");
        if (!turn.testbed.run(Map.of(), "mc --version").contains("MinIO")) {
            throw new Unavailable("the mc on the PATH is not MinIO's client");
        }
        return new MinioOperator(turn);
    }

    @CanIgnoreReturnValue
    private String mc(String words, Object... arguments) throws IOException, InterruptedException {
        return turn.testbed.run(
                Map.of(
                        "MC_HOST_store", withKey(turn.endpoint(1)),
                        "MC_CONFIG_DIR", turn.home() + "/mc",
                        "SSL_CERT_FILE", turn.testbed.certificate().toString()),
                "mc " + words,
                arguments);
    }

    private static String withKey(URI endpoint) {
        return "%s://%s:%s@%s"
                .formatted(
                        endpoint.getScheme(),
                        StoreProcess.ACCESS_KEY,
                        StoreProcess.SECRET_KEY,
                        endpoint.getAuthority());
    }

    @Override
    public String listBuckets() throws IOException, InterruptedException {
        return mc("ls store");
    }

    @Override
    public void addRemote() throws IOException, InterruptedException {
        mc(
                "ilm tier add minio store " + TIER,
                "--endpoint=" + turn.remoteEndpoint(),
                "--access-key=" + StoreProcess.ACCESS_KEY,
                "--secret-key=" + StoreProcess.SECRET_KEY,
                "--bucket=" + TIER_BUCKET);
    }

    @Override
    public void replicate(String bucket) throws IOException, InterruptedException {
        mc("replicate add store/" + bucket, "--remote-bucket=" + withKey(turn.remoteEndpoint()) + "/" + bucket);
    }

    /** An upload cannot name a tier, but a rule of zero days moves it at once. A listing shows the tier after the move. */
    @Override
    public void writeToTier(Workload load, String bucket) throws Exception {
        LifecycleRule rule = LifecycleRule.builder()
                .id("move")
                .status(ExpirationStatus.ENABLED)
                .filter(filter -> filter.prefix(""))
                .transitions(Transition.builder().days(0).storageClass(TIER).build())
                .build();
        load.s3.putBucketLifecycleConfiguration(
                put -> put.bucket(bucket).lifecycleConfiguration(rules -> rules.rules(rule)));
        load.write(bucket);
        for (String prefix : List.of(Workload.key(load.input.count() - 1), "")) {
            turn.await(
                    "the objects are in the tier",
                    () -> BackgroundRows.list(load.s3, bucket, prefix).stream()
                            .allMatch(object -> TIER.equals(object.storageClassAsString())));
        }
    }

    /** By itself, it may leave the objects to its scanner, so the command asks for the repair. */
    @Override
    public void awaitRepair(Workload load, String bucket, int host) throws Exception {
        MinioServers.awaitHealth(turn, List.of(host));
        turn.await("the drive has all objects", () -> {
            mc("admin heal --recursive --quiet store/" + bucket);
            return missing(load, bucket, host) == 0;
        });
    }

    @Override
    public void checkRepair(Workload load, String bucket, int host) throws IOException {
        assertThat(missing(load, bucket, host)).as("missing objects").isZero();
    }

    private long missing(Workload load, String bucket, int host) throws IOException {
        Path drive = turn.directory(host).resolve("data/" + bucket);
        return load.keys().stream()
                .filter(key -> !Files.exists(drive.resolve(key + "/xl.meta")))
                .count();
    }
}

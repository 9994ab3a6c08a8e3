package io.coffer.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.common.suite.Suite;
import io.coffer.it.sftp.SftpStore;
import io.coffer.it.store.Store;
import io.coffer.it.swift.SwiftStore;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** One file passes through every protocol, each with its real client, under one quota and one audit log. */
@OwnStore
@Tag(Suite.COUNTERPARTS)
class EveryProtocolIT {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final int QUOTA = 2000;

    @TempDir
    Path directory;

    private final Map<String, String> environment = new HashMap<>(Map.of("PATH", "/usr/bin:/bin", "LC_ALL", "C.UTF-8"));

    @Test
    void aFileWrittenBySmbIsReadByS3FoundByItsTagReplacedBySwiftAndFetchedByNfsAndSftp() throws Exception {
        FileGateway.assumePossible();
        assumeTrue(
                Stream.of("swift", "sftp", "aws").allMatch(name -> Files.isExecutable(Path.of("/usr/bin", name))),
                "needs python3-swiftclient, openssh-client and awscli");
        Map<String, String> settings = new HashMap<>(SwiftStore.ON);
        settings.putAll(SftpStore.ON);
        try (StoreProcess server = StoreProcess.start(List.of(directory.resolve("store")), settings);
                Store root = new Store(server.s3(), server.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
                FileGateway shares = new FileGateway(server.s3())) {
            String bucket = root.newBucket();
            Store ann = createUser(server);
            admin(server, "quota", "set", "--bucket", bucket, "--bytes", Integer.toString(QUOTA));
            admin(server, "search", "enable", bucket);
            configureClients(server, ann, bucket);
            shares.add("office", ann, bucket);
            shares.start();
            Path first = Files.writeString(directory.resolve("first"), "written by SMB");
            Files.writeString(directory.resolve("second"), "replaced by Swift");

            shares.smb("office", "put " + first + " report.txt").require();
            assertThat(shell("s3 s3 cp s3://$BUCKET/report.txt -").require()).isEqualTo("written by SMB");
            shell(
                            "s3 s3api put-object-tagging --bucket $BUCKET --key report.txt --tagging 'TagSet=[{Key=state,Value=draft}]'")
                    .require();
            await().atMost(PATIENCE)
                    .until(() -> admin(server, "search", "status", bucket)
                            .toString()
                            .toLowerCase(Locale.ROOT)
                            .contains("ready"));
            assertThat(admin(server, "search", "find", bucket, "--tag", "state=draft")
                            .findValuesAsString("key"))
                    .containsExactly("report.txt");
            shell("swift upload $BUCKET second --object-name report.txt").require();
            await().atMost(PATIENCE)
                    .until(() -> shares.nfs("nfs-cat", shares.nfsUrl("office/report.txt"))
                            .output()
                            .equals("replaced by Swift"));
            shell("files get $BUCKET/report.txt fetched").require();
            assertThat(directory.resolve("fetched")).hasContent("replaced by Swift");
            assertThat(admin(server, "search", "find", bucket, "--tag", "state=draft"))
                    .isEmpty();

            // This file fits into the quota only without the report.
            Path large = Files.write(directory.resolve("large"), new byte[QUOTA]);
            assertThat(shares.smb("office", "put " + large + " by-smb").output())
                    .contains("DISK_FULL");
            assertThat(shares.nfs("nfs-cp", large.toString(), shares.nfsUrl("office/by-nfs"))
                            .output())
                    .isNotEmpty();
            assertThat(shell("s3 s3 cp large s3://$BUCKET/by-s3").output()).contains("QuotaExceeded");
            assertThat(shell("swift upload $BUCKET large --object-name by-swift")
                            .output())
                    .contains("413");
            assertThat(shell("files put large $BUCKET/by-sftp").code()).isNotZero();
            assertThat(root.s3().listObjectsV2(list -> list.bucket(bucket)).contents())
                    .filteredOn(object -> object.size() > 0)
                    .map(object -> object.key())
                    .containsExactly("report.txt");
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(refusalsOfAnn(server, bucket))
                            .contains("s3 by-smb", "s3 by-nfs", "s3 by-s3", "swift by-swift", "sftp by-sftp"));
        }
    }

    private Store createUser(StoreProcess server) throws Exception {
        admin(server, "user", "create", "ann");
        admin(server, "policy", "attach", "readwrite", "--user", "ann");
        shell("ssh-keygen -q -t ed25519 -N '' -f key").require();
        admin(server, "ssh-key", "add", "ann", directory.resolve("key.pub").toString());
        JsonNode key = admin(server, "key", "create", "--user", "ann");
        return new Store(
                server.s3(),
                server.admin(),
                key.path("accessKey").asString(),
                key.path("secretKey").asString());
    }

    private void configureClients(StoreProcess server, Store user, String bucket) {
        environment.putAll(Map.of(
                "BUCKET",
                bucket,
                "S3",
                server.s3().toString(),
                "SFTP_PORT",
                Integer.toString(SftpStore.portOf(server))));
        environment.putAll(Map.of(
                "AWS_ACCESS_KEY_ID",
                user.accessKey(),
                "AWS_SECRET_ACCESS_KEY",
                user.secretKey(),
                "AWS_DEFAULT_REGION",
                "us-east-1",
                "AWS_EC2_METADATA_DISABLED",
                "true"));
        environment.putAll(Map.of(
                "ST_AUTH",
                SwiftStore.urlOf(server) + "/auth/v1.0",
                "ST_USER",
                user.accessKey(),
                "ST_KEY",
                user.secretKey()));
    }

    /** The interface and the key of each request that the quota has refused. */
    private static List<String> refusalsOfAnn(StoreProcess server, String bucket) throws Exception {
        return admin(server, "audit", "search", "--principal", "user/ann", "--outcome", "refused")
                .valueStream()
                .filter(record -> record.toString().contains("QuotaExceeded"))
                .map(record -> record.path("api").asString() + " "
                        + record.path("target").asString().replace("/" + bucket + "/", ""))
                .toList();
    }

    private static JsonNode admin(StoreProcess server, String... arguments) throws Exception {
        return CofferCommand.admin(server.admin().toString(), arguments);
    }

    private FileGateway.Result shell(String command) throws Exception {
        String script = """
                s3() { aws --endpoint-url $S3 "$@"; }
                files() { echo "$@" | sftp -b - -F none -P $SFTP_PORT -i key -o IdentitiesOnly=yes -o UserKnownHostsFile=known -o StrictHostKeyChecking=accept-new ann@127.0.0.1; }
                """ + command;
        ProcessBuilder builder = new ProcessBuilder("timeout", "120", "bash", "-ec", script)
                .directory(directory.toFile())
                .redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(environment);
        builder.environment().put("HOME", directory.toString());
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new FileGateway.Result(process.waitFor(), output);
    }
}

package io.coffer.it.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.deploy.cli.admin.AdminCommand;
import io.coffer.it.CofferCommand;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.model.Credentials;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An operator hands a tenant over with {@code coffer admin}, the tenant looks after its people, and the operator takes it back. */
@ExtendWith(StoreExtension.class)
class TenantCommandsIT {
    private static final String ALLOW = "{\"Statement\":{\"Effect\":\"Allow\",\"Action\":\"%s\",\"Resource\":\"*\"}}";

    private final Store store;
    private final Key root;

    /** Most commands run in this JVM, because a process for each would be most of the test's time. */
    private final CommandLine commands = new AdminCommand().commandLine().setCaseInsensitiveEnumValuesAllowed(true);

    private record Key(String id, String secret) {
        Key(JsonNode made) {
            this(made.get("accessKey").asString(), made.get("secretKey").asString());
        }
    }

    TenantCommandsIT(Store store) {
        this.store = store;
        this.root = new Key(store.accessKey(), store.secretKey());
    }

    @Test
    void aTenantLivesFromHandoverToDeletion(@TempDir Path files) throws Exception {
        String campus = store.freshName();
        String office = store.freshName();
        admin(root, "tenant create " + campus);
        admin(root, "account create " + office + " --tenant " + campus);
        admin(root, "user create dean --account " + office);
        admin(root, "user operator dean tenant-admin --account " + office);
        Key dean = new Key(admin(root, "key create --user dean --account " + office));

        assertThat(admin(dean, "whoami").get("operator").asString()).isEqualTo("TENANT_ADMIN");
        assertThatThrownBy(() -> admin(dean, "status")).hasMessageContaining("operator's role");
        String lab = store.freshName();
        String in = " --account " + lab;
        admin(dean, "account create " + lab);
        assertThat(admin(dean, "account list").findValuesAsString("name")).containsExactlyInAnyOrder(office, lab);
        admin(dean, "user create ann" + in);
        admin(dean, "group create staff" + in);
        admin(dean, "group add staff ann" + in);
        admin(
                dean,
                "policy create storage " + Files.writeString(files.resolve("s3.json"), ALLOW.formatted("s3:*")) + in);
        admin(dean, "policy attach storage --group staff" + in);
        assertThat(admin(dean, "group members staff" + in).findValuesAsString("name"))
                .containsExactly("ann");
        Key ann = new Key(admin(dean, "key create --user ann" + in));

        String bucket = store.freshName();
        assertThat(s3(ann, "PUT", "/" + bucket)).isEqualTo(200);
        assertThat(s3(ann, "PUT", "/" + bucket + "/k")).isEqualTo(200);
        assertThat(admin(dean, "usage").findValuesAsString("bucket")).containsExactly(bucket);
        looksAfterHerKeys(ann, bucket, files);
        assertThat(admin(dean, "key report").findValuesAsString("accessKey"))
                .containsExactlyInAnyOrder(dean.id(), ann.id());
        aSessionOfARoleSetsAPassword(dean, ann, lab, files);

        admin(dean, "policy detach storage --group staff" + in);
        awaitStatus(403, ann, "/" + bucket + "/k");
        admin(root, "tenant disable " + campus);
        assertThatThrownBy(() -> admin(dean, "whoami")).isInstanceOf(AssertionError.class);
        admin(root, "tenant enable " + campus);
        admin(dean, "bucket delete " + bucket);
        assertThatThrownBy(() -> admin(dean, "account delete " + lab)).hasMessageContaining("--force");
        admin(dean, "account delete --force " + lab);
        admin(root, "account delete --force " + office);
        admin(root, "tenant delete " + campus);
        assertThat(admin(root, "tenant list").findValuesAsString("name")).doesNotContain(campus);
    }

    private void looksAfterHerKeys(Key ann, String bucket, Path files) throws IOException {
        String object = "/" + bucket + "/k";
        Path read = Files.writeString(files.resolve("read.json"), ALLOW.formatted("s3:GetObject"));
        Key job = new Key(admin(ann, "key create --own --expires 30d --policy " + read));
        assertThat(List.of(s3(job, "GET", object), s3(job, "PUT", object))).containsExactly(200, 403);
        assertThat(admin(ann, "explain PutObject " + bucket + "/k --key " + job.id())
                        .get("why")
                        .asString())
                .contains("the key's own policy");
        await().until(() ->
                admin(ann, "key show " + job.id()).get("lastUsedFor").asString().equals("s3"));

        admin(ann, "key set " + job.id() + " --name nightly");
        Key rotated = new Key(admin(ann, "key rotate " + job.id()));
        awaitStatus(403, job, object);
        assertThat(List.of(s3(rotated, "GET", object), s3(rotated, "PUT", object)))
                .containsExactly(200, 403);
        assertThat(admin(ann, "key list").findValuesAsString("name")).containsExactlyInAnyOrder("", "nightly");
        admin(ann, "key deactivate " + job.id());
        awaitStatus(403, rotated, object);
        assertThatThrownBy(() -> admin(ann, "user create accomplice")).hasMessageContaining("iam:CreateUser");
        assertThat(s3(ann, "DELETE", object)).isEqualTo(204);
    }

    /** A process of its own, with a temporary key in the variables of AWS and the password on standard input. */
    private void aSessionOfARoleSetsAPassword(Key dean, Key ann, String account, Path files) throws Exception {
        String in = " --account " + account;
        Path trust = Files.writeString(
                files.resolve("trust.json"),
                "{\"Statement\":{\"Effect\":\"Allow\",\"Action\":\"sts:AssumeRole\",\"Principal\":{\"AWS\":\"%s\"}}}"
                        .formatted(admin(ann, "whoami").get("arn").asString()));
        String role =
                admin(dean, "role create helpdesk " + trust + in).get("arn").asString();
        admin(dean, "policy attach IAMFullAccess --role helpdesk" + in);
        Credentials session;
        try (Store hers = as(ann);
                StsClient sts = StsClient.builder()
                        .endpointOverride(store.endpoint())
                        .region(Region.US_EAST_1)
                        .credentialsProvider(hers.credentials())
                        .httpClientBuilder(Apache5HttpClient.builder())
                        .build()) {
            session = sts.assumeRole(request -> request.roleArn(role).roleSessionName("desk"))
                    .credentials();
        }
        ProcessBuilder builder = new ProcessBuilder(
                        CofferCommand.program().toString(), "admin", "user", "password", "ann")
                .directory(files.toFile())
                .redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.matches("(COFFER|MINIO)_(ROOT|ACCESS|SECRET).*"));
        builder.environment()
                .putAll(Map.of(
                        "COFFER_JAVA_OPTS", CofferCommand.SHORT_LIVED,
                        "COFFER_ADMIN", store.adminEndpoint().toString(),
                        "AWS_ACCESS_KEY_ID", session.accessKeyId(),
                        "AWS_SECRET_ACCESS_KEY", session.secretAccessKey(),
                        "AWS_SESSION_TOKEN", session.sessionToken()));
        Process process = builder.start();
        try (OutputStream input = process.getOutputStream()) {
            input.write("a long password\n".getBytes(StandardCharsets.UTF_8));
        }
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        assertThat(admin(dean, "user show ann" + in).get("hasPassword").asBoolean())
                .isTrue();
    }

    /** Fails with what the command complained about. */
    private JsonNode admin(Key key, String command) {
        List<String> arguments = new ArrayList<>(List.of(
                "--json",
                "--admin",
                store.adminEndpoint().toString(),
                "--access-key",
                key.id(),
                "--secret-key",
                key.secret()));
        arguments.addAll(List.of(command.split(" ", -1)));
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = commands.setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(arguments.toArray(String[]::new));
        assertThat(code).as(err.toString()).isZero();
        return JsonMapper.shared().readTree(out.toString());
    }

    private Store as(Key key) {
        return new Store(store.endpoint(), store.adminEndpoint(), key.id(), key.secret());
    }

    private int s3(Key key, String method, String target) {
        try (Store client = as(key)) {
            return client.request(method, target).send().status();
        }
    }

    /** In a cluster another gateway may answer, which hears of a change a moment later. */
    private void awaitStatus(int status, Key key, String target) {
        await().until(() -> s3(key, "GET", target) == status);
    }
}

package io.coffer.it.theft;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.AccountId;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.gateway.feature.replication.link.ReplicaFrame;
import io.coffer.it.theft.Call.Api;
import io.coffer.proto.metadata.ReplicaMessages;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;

/** The objects that must survive. Each owner has a bucket with a recovery window, and one for each kind of lock. */
final class ProtectedObjects {
    static final List<String> OWNERS = List.of("root", "customer");
    private static final List<String> LOCKS = List.of("compliance", "governance", "held");

    /** By bucket and key. */
    private final Map<String, Written> written = new TreeMap<>();

    private final Path directory;

    private record Written(String version, String etag, Path file) {}

    ProtectedObjects(Path directory) {
        this.directory = directory;
    }

    void write(Client client, String owner) throws IOException {
        client.site().set("owner", owner);
        client.run(Api.S3, "ok PUT /$owner-{compliance,governance,held} x-amz-bucket-object-lock-enabled:true");
        for (String mode : List.of("compliance", "governance")) {
            client.run(
                    Api.S3,
                    ("ok PUT /$owner-%s?object-lock <ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled><Rule><DefaultRetention>"
                                    + "<Mode>%<S</Mode><Days>30</Days></DefaultRetention></Rule></ObjectLockConfiguration>")
                            .formatted(mode));
        }
        put(client, owner + "-kept/small", 100, false);
        put(client, owner + "-kept/large", 3 << 20, false);
        put(client, owner + "-kept/sealed", 1 << 20, true);
        for (String lock : LOCKS) {
            put(client, owner + "-" + lock + "/large", 1 << 20, true);
        }
        client.run(Api.S3, "ok PUT /$owner-held/large?legal-hold <LegalHold><Status>ON</Status></LegalHold>");
    }

    private void put(Client client, String name, int size, boolean withMasterKey) throws IOException {
        byte[] bytes = new byte[size];
        new Random(name.hashCode()).nextBytes(bytes);
        String[] parts = name.split("/", 2);
        PutObjectRequest.Builder put =
                PutObjectRequest.builder().bucket(parts[0]).key(parts[1]);
        if (withMasterKey) {
            put.serverSideEncryption("aws:kms").ssekmsKeyId(client.site().fill("$masterKey"));
        }
        PutObjectResponse answer = client.key().s3().putObject(put.build(), RequestBody.fromBytes(bytes));
        written.put(
                name,
                new Written(
                        answer.versionId(),
                        answer.eTag().replace("\"", ""),
                        Files.write(directory.resolve(name.replace('/', '-')), bytes)));
    }

    /** Aims the tables of S3 and Swift at the buckets of one owner. */
    void select(Site site, String owner) {
        site.set("owner", owner);
        site.set("ownerId", "$" + owner + "Id");
        site.set("kept", find(owner + "-kept/large").version);
        LOCKS.forEach(lock -> site.set(lock, find(owner + "-" + lock + "/large").version));
    }

    /** The request with which another Coffer would report that the legal hold was lifted there. */
    byte[] replicaWithoutHold(String owner) {
        Written held = find(owner + "-held/large");
        VersionId id = VersionId.parse(held.version);
        Provenance lifted = Provenance.of(Provenance.Source.COFFER, "")
                .with(new Provenance.Stamps(0, id.sequence() + TimeUnit.HOURS.toMicros(1), 0));
        try {
            ObjectVersion version = new ObjectVersion(
                    "large",
                    id,
                    false,
                    false,
                    false,
                    new AccountId("000000000001"),
                    held.etag,
                    Files.size(held.file),
                    id.sequence() / 1000,
                    0,
                    null,
                    ObjectAttributes.EMPTY,
                    0,
                    lifted);
            return ReplicaFrame.write(
                            ReplicaMessages.ReplicaRequest.newBuilder()
                                    .setVersion(version.toMessage())
                                    .build(),
                            InputStream.nullInputStream())
                    .readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Downloads the objects of an owner with {@code aws}: the locked ones by their versions, and the others from the bucket {@code OWNER-recovered-SITE}. */
    void assertRecovered(Client reader, String owner) throws Exception {
        Path copies = Files.createTempDirectory(directory, "recovered");
        aws(reader, "s3", "sync", "s3://" + owner + "-recovered-" + reader.site().name, copies.toString());
        assertThat(copies.toFile().list())
                .containsExactlyInAnyOrder("small", "large", "sealed")
                .allSatisfy(key ->
                        assertThat(copies.resolve(key)).hasSameBinaryContentAs(find(owner + "-kept/" + key).file));
        for (String lock : LOCKS) {
            Written original = find(owner + "-" + lock + "/large");
            Path copy = copies.resolve(lock);
            assertThat(aws(
                            reader,
                            "s3api",
                            "get-object",
                            "--bucket=" + owner + "-" + lock,
                            "--key=large",
                            "--version-id=" + original.version,
                            copy.toString()))
                    .contains("aws:kms", lock.equals("held") ? "\"ON\"" : lock.toUpperCase(Locale.ROOT));
            assertThat(copy).hasSameBinaryContentAs(original.file);
        }
    }

    private static String aws(Client client, String... words) throws Exception {
        ProcessBuilder command =
                new ProcessBuilder("aws", "--endpoint-url=" + client.key().endpoint()).redirectErrorStream(true);
        command.command().addAll(List.of(words));
        command.environment().keySet().retainAll(Set.of("PATH"));
        command.environment().putAll(client.environment());
        command.environment().put("HOME", client.site().fill("$home"));
        Process process = command.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("%s: %s", command.command(), output).isZero();
        return output;
    }

    private Written find(String name) {
        return Objects.requireNonNull(written.get(name), name);
    }
}

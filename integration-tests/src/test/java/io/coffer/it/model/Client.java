package io.coffer.it.model;

import static io.coffer.it.model.Bucket.Trait.LOCKABLE;
import static io.coffer.it.model.Bucket.Trait.MOVING;
import static io.coffer.it.model.Bucket.Trait.VERSIONED;

import io.coffer.it.store.RawResponse;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.sftp.client.SftpClient.OpenMode;

/**
 * One client. It sends random requests for its own keys through S3, Swift and SFTP, and enters their answers into the model.
 *
 * <p>It puts, uploads in parts, appends, copies, composes, renames, tags, locks, deletes and reads, with each kind of encryption and storage class.
 * SFTP also writes out of order, and over connections that break. The buckets differ in versioning, recovery window, compression and two-way
 * replication.
 *
 * <p>Each key belongs to one client, so the order of its changes is known. If a request gets no clear answer, its key is not used until the next
 * check, which accepts any state at which that request may have stopped.
 */
final class Client implements AutoCloseable {
    static final List<String> TAGS = List.of("", "red", "green", "blue");
    static final int MIN_PART_BYTES = 5 << 20;

    /** Larger objects are not joined to others, so that they do not fill the disks. */
    private static final int MAX_JOINED_BYTES = 2 << 20;

    private final Scene scene;
    private final int number;
    private final Answers answers;
    private final SwiftCalls swift = new SwiftCalls();
    private final SftpCalls sftp;
    private final Deck<Choice> deck;
    private Random random = new Random(0);

    private final List<Choice> choices = List.of(
            new Choice("put", 16, this::put),
            new Choice("multipart upload", 4, this::upload),
            new Choice("append", 4, this::append),
            new Choice("copy", 5, this::copy),
            new Choice("compose", 3, this::compose),
            new Choice("rename", 4, this::rename),
            new Choice("tag", 7, () -> tag(_ -> true)),
            new Choice("mirrored tag", 4, () -> tag(bucket -> bucket.twin != null)),
            new Choice("retention", 3, () -> extendRetention(bucket -> bucket.is(LOCKABLE))),
            new Choice("mirrored retention", 2, () -> extendRetention(bucket -> bucket.twin != null)),
            new Choice("event hold", 4, this::toggleEventHold),
            new Choice("legal hold", 2, this::toggleLegalHold),
            new Choice("delete", 5, this::delete),
            new Choice("delete version", 10, this::deleteVersion),
            new Choice("get", 4, this::get),
            new Choice("Swift put", 2, this::swiftPut),
            new Choice("Swift copy", 1, this::swiftCopy),
            new Choice("Swift delete", 1, this::swiftDelete),
            new Choice("Swift get", 1, this::swiftGet),
            new Choice("SFTP put", 2, this::sftpPut),
            new Choice("SFTP append", 1, this::sftpAppend),
            new Choice("SFTP rename", 1, this::sftpRename),
            new Choice("SFTP delete", 1, this::sftpDelete),
            new Choice("SFTP get", 1, this::sftpGet));

    Client(Scene scene, int number, SshClient ssh, long seed) {
        this.deck = Choice.deck(seed, choices);
        this.scene = scene;
        this.number = number;
        this.answers = new Answers(scene);
        this.sftp = new SftpCalls(ssh);
    }

    /** Sends one request, if a key fits it. Each has its own seed, so that the outcome of one does not change the choice of the next. */
    void act(long seed) {
        random = new Random(seed);
        Choice choice = deck.next();
        answers.begin(choice.name());
        choice.action().run();
    }

    private void put() {
        writable(_ -> true).ifPresent(key -> {
            Version version = newVersion(key, random.nextInt(16) == 0 ? Content.of(random, 0) : Content.any(random));
            List<String> headers = creation(key, version);
            answers.write(
                    key,
                    new Change().add(key, version),
                    () -> key.bucket.site.send("PUT", key.path(), version.body().bytes(), headers));
        });
    }

    /** Some uploads have two parts, and some stay open. */
    private void upload() {
        writable(_ -> true).ifPresent(key -> {
            List<Content> parts = random.nextInt(4) == 0
                    ? List.of(Content.of(random, MIN_PART_BYTES), Content.any(random))
                    : List.of(Content.any(random));
            Version version =
                    newVersion(key, parts.stream().reduce(Content::followedBy).orElseThrow());
            Site site = key.bucket.site;
            RawResponse created = site.send("POST", key.path() + "?uploads", new byte[0], creation(key, version));
            if (!answers.prepared(key, created)) {
                return;
            }
            String upload = key.path() + "?uploadId=" + Stored.encoded(Stored.text(created, "UploadId"));
            StringBuilder list = new StringBuilder();
            for (int part = 1; part <= parts.size(); part++) {
                RawResponse stored = site.send(
                        "PUT",
                        upload + "&partNumber=" + part,
                        parts.get(part - 1).bytes(),
                        version.encryption().toUse());
                if (!answers.prepared(key, stored)) {
                    return;
                }
                list.append("<Part><PartNumber>%d</PartNumber><ETag>%s</ETag></Part>"
                        .formatted(part, stored.header("etag")));
            }
            if (random.nextInt(6) > 0) {
                answers.write(
                        key,
                        new Change().add(key, version),
                        () -> site.send(
                                "POST",
                                upload,
                                "<CompleteMultipartUpload>" + list + "</CompleteMultipartUpload>",
                                version.encryption().toUse().toArray(String[]::new)));
            }
        });
    }

    private void append() {
        joinable(_ -> true).ifPresent(key -> {
            Version old = key.current().orElseThrow();
            Content more = Content.any(random);
            Version longer = Version.of(old.body().followedBy(more), old.encryption(), old.tag(), Lock.NONE);
            key.extended.add(old.body());
            List<String> headers = new ArrayList<>(old.encryption().toCreate());
            headers.addAll(List.of(
                    "x-amz-write-offset-bytes", Integer.toString(old.body().length())));
            answers.write(
                    key,
                    new Change().add(key, longer),
                    () -> key.bucket.site.send("PUT", key.path(), more.bytes(), headers));
        });
    }

    private void copy() {
        existing(_ -> true)
                .ifPresent(source -> writable(key -> key.bucket.site == source.bucket.site)
                        .ifPresent(key -> {
                            Version old = source.current().orElseThrow();
                            Version copy = newVersion(key, old.body());
                            List<String> headers = creation(key, copy);
                            headers.addAll(old.encryption().toCopy());
                            headers.addAll(List.of(
                                    "x-amz-copy-source",
                                    source.path(),
                                    "x-amz-tagging-directive",
                                    "REPLACE",
                                    "x-amz-metadata-directive",
                                    "REPLACE"));
                            answers.write(
                                    key,
                                    new Change().add(key, copy),
                                    () -> key.bucket.site.send("PUT", key.path(), new byte[0], headers));
                        }));
    }

    private void compose() {
        joinable(_ -> true).ifPresent(first -> {
            Encryption encryption = first.current().orElseThrow().encryption();
            Key second = joinable(key -> key.bucket == first.bucket
                            && key.current().orElseThrow().encryption() == encryption)
                    .orElseThrow();
            Key key = writable(one -> one.bucket == first.bucket).orElseThrow();
            Version whole = Version.of(
                    first.current()
                            .orElseThrow()
                            .body()
                            .followedBy(second.current().orElseThrow().body()),
                    encryption,
                    "",
                    Lock.NONE);
            String document =
                    "<ComposeRequest><Component><Name>%s</Name></Component><Component><Name>%s</Name></Component></ComposeRequest>"
                            .formatted(first.name, second.name);
            answers.write(
                    key,
                    new Change().add(key, whole),
                    () -> key.bucket.site.send(
                            "PUT",
                            key.path() + "?compose",
                            document,
                            encryption.toCreate().toArray(String[]::new)));
        });
    }

    private void rename() {
        rename(
                existing(_ -> true),
                _ -> true,
                (source, key) -> key.bucket.site.send(
                        "PUT", key.path() + "?renameObject", "", "x-amz-rename-source", source.name));
    }

    /** A rename between partitions may stop after its first step. */
    private void rename(Optional<Key> from, Predicate<Key> fits, BiFunction<Key, Key, RawResponse> request) {
        from.ifPresent(source -> writable(key -> key.bucket == source.bucket && key != source && fits.test(key))
                .ifPresent(key -> {
                    Version old = source.current().orElseThrow();
                    Change change =
                            new Change().add(key, Version.of(old.body(), old.encryption(), old.tag(), Lock.NONE));
                    if (key.bucket.site.isCluster()) {
                        change.then();
                    }
                    answers.write(key, change.delete(source), () -> request.apply(source, key));
                }));
    }

    private void tag(Predicate<Bucket> in) {
        withVersion(in, version -> !version.isMarker(), (key, version) -> {
            String tag = Choice.any(
                    random,
                    TAGS.stream().filter(other -> !other.equals(version.tag())).toList());
            String document = "<Tagging><TagSet><Tag><Key>%s</Key><Value>%s</Value></Tag></TagSet></Tagging>"
                    .formatted(Version.TAG, tag);
            amend(
                    key,
                    version,
                    one -> one.withTag(tag),
                    tag.isEmpty() ? "DELETE" : "PUT",
                    "tagging",
                    tag.isEmpty() ? "" : document);
        });
    }

    private void extendRetention(Predicate<Bucket> in) {
        withVersion(in, version -> !version.isMarker(), (key, version) -> {
            Lock lock = version.lock().extended(scene.lockMode);
            amend(key, version, one -> one.withLock(lock), "PUT", "retention", lock.retentionDocument());
        });
    }

    private void toggleEventHold() {
        withVersion(bucket -> bucket.is(LOCKABLE), version -> !version.isMarker(), (key, version) -> {
            Lock before = version.lock();
            Lock lock = before.isUnderEventHold() ? before.withoutEventHold() : before.withEventHold(scene.lockMode);
            amend(key, version, one -> one.withLock(lock), "PUT", "retention", lock.eventHoldDocument());
        });
    }

    /** Replicated buckets are left out, because the release of a hold stays at its site until another change brings the hold back. */
    private void toggleLegalHold() {
        withVersion(
                bucket -> bucket.is(LOCKABLE) && bucket.twin == null,
                version -> !version.isMarker(),
                (key, version) -> {
                    Lock lock = version.lock().withLegalHold(!version.lock().hasLegalHold());
                    amend(key, version, one -> one.withLock(lock), "PUT", "legal-hold", lock.legalHoldDocument());
                });
    }

    private void amend(
            Key key, Version version, UnaryOperator<Version> how, String method, String subresource, String document) {
        answers.amend(
                key,
                new Change().amend(key, version, how),
                () -> key.bucket.site.send(method, target(key, version) + "&" + subresource, document));
    }

    private void delete() {
        writable(key -> key.current().isPresent())
                .ifPresent(key -> answers.write(
                        key, new Change().delete(key), () -> key.bucket.site.send("DELETE", key.path(), "")));
    }

    private void deleteVersion() {
        withVersion(bucket -> bucket.is(VERSIONED), _ -> true, (key, version) -> {
            boolean bypasses = key.bucket.is(LOCKABLE) && random.nextInt(3) > 0;
            Supplier<RawResponse> request = () -> key.bucket.site.send(
                    "DELETE", target(key, version), new byte[0], bypasses ? Lock.BYPASS : List.of());
            if (version.lock().forbidsDeletion(bypasses)) {
                answers.expectDenial(key, version, request.get());
            } else {
                answers.amend(key, new Change().remove(key, version), request);
            }
        });
    }

    private void get() {
        withVersion(_ -> true, version -> !version.isMarker() && version.body().length() > 0, (key, version) -> {
            byte[] bytes = version.body().bytes();
            int first = random.nextInt(bytes.length);
            int end = random.nextInt(first, bytes.length) + 1;
            List<String> headers = new ArrayList<>(version.encryption().toUse());
            headers.addAll(List.of("Range", "bytes=" + first + "-" + (end - 1)));
            answers.read(
                    key,
                    Arrays.copyOfRange(bytes, first, end),
                    key.bucket.site.send("GET", target(key, version), new byte[0], headers));
        });
    }

    private void swiftPut() {
        writable(_ -> true).ifPresent(key -> {
            Version version = plainVersion(Content.any(random), "");
            answers.write(
                    key,
                    new Change().add(key, version),
                    () -> swift.send("PUT", key, version.body().bytes()));
        });
    }

    private void swiftCopy() {
        withoutCustomerKey(_ -> true)
                .ifPresent(source -> writable(key -> key.bucket.site == source.bucket.site && key != source)
                        .ifPresent(key -> {
                            Version old = source.current().orElseThrow();
                            answers.write(
                                    key,
                                    new Change()
                                            .add(
                                                    key,
                                                    key.bucket == source.bucket
                                                            ? successor(old, old.body())
                                                            : plainVersion(old.body(), old.tag())),
                                    () -> swift.send("PUT", key, new byte[0], "X-Copy-From", source.path()));
                        }));
    }

    private void swiftDelete() {
        withoutCustomerKey(_ -> true)
                .ifPresent(key ->
                        answers.write(key, new Change().delete(key), () -> swift.send("DELETE", key, new byte[0])));
    }

    private void swiftGet() {
        withoutCustomerKey(_ -> true)
                .ifPresent(key -> answers.read(
                        key, key.current().orElseThrow().body().bytes(), swift.send("GET", key, new byte[0])));
    }

    private void sftpPut() {
        // A replica that arrives meanwhile would pass on its attributes, and after a break the client would continue
        // its file.
        writable(key -> !key.isReplicating).ifPresent(key -> {
            Content content = Content.any(random);
            Version version =
                    key.current().map(old -> successor(old, content)).orElseGet(() -> plainVersion(content, ""));
            byte[] bytes = content.bytes();
            boolean breaks = bytes.length % 2 == 1;
            answers.write(key, new Change().add(key, version), () -> {
                if (breaks) {
                    return sftp.writeOverBrokenLine(key, bytes);
                }
                return bytes.length % 4 >= 2
                        ? sftp.writeOutOfOrder(key, bytes)
                        : sftp.write(key, bytes, OpenMode.Truncate);
            });
        });
    }

    private void sftpAppend() {
        joinable(_ -> true).ifPresent(key -> {
            Content more = Content.any(random);
            Content old = key.current().orElseThrow().body();
            Version longer = successor(key.current().orElseThrow(), old.followedBy(more));
            key.extended.add(old);
            answers.write(key, new Change().add(key, longer), () -> sftp.write(key, more.bytes(), OpenMode.Append));
        });
    }

    private void sftpRename() {
        rename(
                withoutCustomerKey(_ -> true),
                key -> !key.isReplicating && key.current().isEmpty(),
                sftp::rename);
    }

    private void sftpDelete() {
        withoutCustomerKey(_ -> true)
                .ifPresent(key -> answers.write(key, new Change().delete(key), () -> sftp.delete(key)));
    }

    private void sftpGet() {
        withoutCustomerKey(_ -> true)
                .ifPresent(key ->
                        answers.read(key, key.current().orElseThrow().body().bytes(), sftp.read(key)));
    }

    /** An adoption keeps neither the keys of customers nor named ones. */
    private Version newVersion(Key key, Content content) {
        Encryption encryption = key.bucket.is(MOVING) || random.nextBoolean()
                ? Encryption.DEFAULT
                : Choice.any(random, List.of(Encryption.values()));
        Lock lock = key.bucket.is(LOCKABLE) && random.nextBoolean()
                ? (random.nextInt(3) == 0
                                ? Lock.NONE.withEventHold(scene.lockMode)
                                : Lock.NONE.extended(scene.lockMode))
                        .withLegalHold(key.bucket.twin == null && random.nextInt(4) == 0)
                : Lock.NONE;
        return Version.of(content, encryption, Choice.any(random, TAGS), lock);
    }

    private static Version plainVersion(Content content, String tag) {
        return Version.of(content, Encryption.DEFAULT, tag, Lock.NONE);
    }

    /** A version that keeps the tag and the encryption of another, because its protocol cannot name them. */
    private static Version successor(Version old, Content content) {
        return Version.of(content, old.encryption(), old.tag(), Lock.NONE);
    }

    /** The headers of an S3 request that creates the version. */
    private List<String> creation(Key key, Version version) {
        List<String> headers = new ArrayList<>(version.encryption().toCreate());
        headers.addAll(version.lock().headers());
        if (!version.tag().isEmpty()) {
            headers.addAll(List.of("x-amz-tagging", Version.TAG + "=" + version.tag()));
        }
        if (key.bucket.site == scene.store && random.nextInt(3) == 0) {
            headers.addAll(List.of("x-amz-storage-class", Operator.anyClass(random, key.bucket)));
        }
        return headers;
    }

    private static String target(Key key, Version version) {
        return key.path() + "?versionId=" + Stored.encoded(Objects.requireNonNullElse(version.id(), "null"));
    }

    /** Runs an action on a version that can be named. The oldest is preferred, so that several actions meet at one version. */
    private void withVersion(Predicate<Bucket> in, Predicate<Version> fits, BiConsumer<Key, Version> action) {
        Function<Key, List<Version>> named = key -> key.versions.stream()
                .filter(version -> fits.test(version) && (version.id() != null || !key.bucket.is(VERSIONED)))
                .toList();
        writable(key -> in.test(key.bucket)
                        && !key.isReplicating
                        && !named.apply(key).isEmpty())
                .ifPresent(key -> action.accept(
                        key, random.nextBoolean() ? named.apply(key).getLast() : Choice.any(random, named.apply(key))));
    }

    private Optional<Key> joinable(Predicate<Key> fits) {
        return withoutCustomerKey(
                key -> key.current().orElseThrow().body().length() < MAX_JOINED_BYTES && fits.test(key));
    }

    private Optional<Key> withoutCustomerKey(Predicate<Key> fits) {
        return existing(key -> key.current().orElseThrow().encryption() != Encryption.CUSTOMER_KEY && fits.test(key));
    }

    /** A key whose current version is known. */
    private Optional<Key> existing(Predicate<Key> fits) {
        return writable(key -> !key.isReplicating && key.current().isPresent() && fits.test(key));
    }

    private Optional<Key> writable(Predicate<Key> fits) {
        List<Key> keys = scene.model
                .keys()
                .filter(key -> key.client == number
                        && key.pending == null
                        && key.twin().map(twin -> twin.pending == null).orElse(true)
                        && fits.test(key))
                .toList();
        return keys.isEmpty() ? Optional.empty() : Optional.of(Choice.any(random, keys));
    }

    @Override
    public void close() {
        swift.close();
        sftp.close();
    }
}

package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.upload.PartReply;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.store.payload.DataKeys;
import io.coffer.gateway.store.payload.ExpectedDigests;
import io.coffer.gateway.store.tier.LockSettings;
import io.coffer.metaserver.memory.Interceptor;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sharing bytes is invisible: no limit on runs, no race with the source and no invented digest reaches a client. */
final class SharingTest extends SplitFixture {
    /** The most runs of a short object. */
    private static final int RUNS = 128;

    private final DataKeys opening = new DataKeys(name -> keyStore.wrapping(name, ""));
    private final ObjectService service = new ObjectService(
            metadata,
            reader,
            writer,
            tiers.classes(),
            new ObjectService.Rules(new LockSettings(), null, keyStore),
            () -> random);

    private Bucket bucket;
    private WriteEncryption chosen = plain;

    @BeforeEach
    void createBucket() {
        bucket = unversioned();
    }

    private ObjectVersion version(String key) throws Exception {
        return source(bucket, key).version();
    }

    private byte[] bytesOf(String key) throws Exception {
        ObjectVersion version = version(key);
        try (InputStream bytes = objects.versions().open(bucket, version, 0, version.size(), opening)) {
            return bytes.readAllBytes();
        }
    }

    private int runsOf(String key) throws Exception {
        return objects.versions()
                .runs(bucket, version(key), 0, version(key).size())
                .size();
    }

    private static IncomingBody incoming(byte[] bytes) {
        return new IncomingBody(body(bytes, 70_001), ExpectedDigests.NONE);
    }

    private Upload begin(String key) throws Exception {
        return objects.uploads().create(object(bucket, key, chosen), OWNER, null, null);
    }

    private NewPart part(Upload upload, int number) {
        return new NewPart(bucket, upload, number, chosen, Switches.DEFAULT);
    }

    private Replan<PartCopy> range(String key, long offset, long length, NewPart target) {
        return () -> new PartCopy(new SourceRange(source(bucket, key), offset, length), opening, target);
    }

    private Committed<PartReply> copyPart(Replan<PartCopy> plan) throws Exception {
        return objects.uploads().copyPart(plan.again(), plan).written();
    }

    private void extend(String way, byte[] line) throws Exception {
        switch (way) {
            case "append" ->
                service.append(
                        new NewObject(
                                bucket,
                                "log",
                                OWNER,
                                ObjectAttributes.EMPTY,
                                chosen,
                                WriteCondition.NONE,
                                Switches.DEFAULT),
                        incoming(line),
                        new AppendRules(
                                AppendRules.ANYWHERE,
                                false,
                                false,
                                _ -> new RequestException(RequestError.INVALID_WRITE_OFFSET)));
            case "compose" -> {
                objects.put(object(bucket, "line", chosen), incoming(line));
                join(bucket, "log", chosen, "log", "line");
            }
            case "parts" -> {
                Upload upload = begin("log");
                copyPart(range("log", 0, version("log").size(), part(upload, 1)));
                objects.uploads().putPart(part(upload, 2), incoming(line));
                objects.uploads().completeWithAllParts(bucket, "log", upload.id());
            }
            default -> throw new IllegalArgumentException(way);
        }
    }

    /** Makes "log" of many runs in one part, as release 0.5.0 did. */
    private byte[] scatter(int runs) throws Exception {
        write(bucket, "line", 3, plain);
        compose(bucket, "log", Collections.nCopies(runs, "line").toArray(String[]::new));
        ObjectVersion log = version("log");
        Upload upload = begin("log");
        Payload shared = new Payload.Shared(ref(bucket), "log", log.version(), 0, log.size());
        group.execute(
                GROUP,
                new UploadCommand.PutPart(
                        ref(bucket), "log", upload.id(), 1, "1".repeat(32), log.size(), null, shared));
        objects.uploads().completeWithAllParts(bucket, "log", upload.id());
        assertThat(runsOf("log")).isEqualTo(runs);
        return bytesOf("log");
    }

    @ParameterizedTest
    @CsvSource({"append, false", "append, true", "compose, false", "compose, true", "parts, false", "parts, true"})
    void aGrowingObjectIsRewrittenNowAndThen(String way, boolean encrypted) throws Exception {
        if (encrypted) {
            useStoreKey();
        }
        chosen = encrypted ? encryption.ofReplica(bucket, Encryption.STORE_KEY, true, null) : plain;
        write(bucket, "line", 20, chosen);
        join(bucket, "log", chosen, Collections.nCopies(RUNS - 1, "line").toArray(String[]::new));
        ByteArrayOutputStream expected = new ByteArrayOutputStream();
        expected.writeBytes(bytesOf("log"));
        List<Integer> runs = new ArrayList<>();

        for (int i = 0; i < 5; i++) {
            byte[] line = bytes(3);
            extend(way, line);
            expected.writeBytes(line);
            runs.add(runsOf("log"));
        }

        assertThat(runs).containsExactly(RUNS, RUNS + 1, 2, 3, 4);
        assertThat(bytesOf("log")).isEqualTo(expected.toByteArray());
        assertThat(version("log").attributes().tags()).isEqualTo(ATTRIBUTES.tags());
        assertThat(uploads(bucket, 9)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"append", "compose", "parts", "copy"})
    void aScatteredObjectRecovers(String way) throws Exception {
        byte[] before = scatter(300);

        if (way.equals("copy")) {
            assertThat(copy(bucket, "log", "log")).isEqualTo(md5(before));
        } else {
            extend(way, new byte[] {1});
        }

        assertThat(runsOf("log")).isLessThanOrEqualTo(2);
        assertThat(bytesOf("log")).startsWith(before).hasSize(before.length + (way.equals("copy") ? 0 : 1));
    }

    @Test
    void aCompositionOfTooManyPartsSucceeds() throws Exception {
        write(bucket, "line", 1, plain);
        compose(bucket, "a", Collections.nCopies(100, "line").toArray(String[]::new));

        join(bucket, "b", plain, Collections.nCopies(101, "a").toArray(String[]::new));

        assertThat(bytesOf("b")).hasSize(10_100).containsOnly(bytesOf("line"));
    }

    @Test
    void anAppendDoesNotUndoOneThatCameDuringItsRewrite() throws Exception {
        byte[] before = scatter(300);
        AtomicInteger rivals = new AtomicInteger(1);
        before(message -> message instanceof ObjectCommand.AppendObject && rivals.getAndDecrement() > 0, () -> {
            extend("append", new byte[] {1});
            return null;
        });

        extend("append", new byte[] {2});

        assertThat(bytesOf("log")).startsWith(before).endsWith(1, 2).hasSize(before.length + 2);
    }

    /** Runs an action before each matching call, except for the calls of the action itself. */
    private void before(Predicate<Object> message, Callable<?> action) {
        AtomicBoolean acting = new AtomicBoolean();
        group.intercept(Interceptor.before(_ -> {
                    acting.set(true);
                    assertThatCode(action::call).doesNotThrowAnyException();
                    acting.set(false);
                })
                .when(call -> !acting.get() && message.test(call.message())));
    }

    @ParameterizedTest
    @CsvSource({
        "false, 100, false",
        "false, 5000, false",
        "false, 100, true",
        "true, 100, false",
        "true, 100, true",
        "true, 5000, false"
    })
    void aCopyHasOneVersionOfASourceThatIsReplacedAfterEveryLookup(boolean inParts, int length, boolean encrypted)
            throws Exception {
        chosen = encrypted ? encryption.ofReplica(bucket, Encryption.STORE_KEY, true, null) : plain;
        objects.put(object(bucket, "a", chosen), incoming(bytes(length)));
        List<byte[]> found = new ArrayList<>();
        Replan<SourceVersion> replaced = () -> {
            SourceVersion source = source(bucket, "a");
            assertThatCode(() -> {
                        found.add(bytesOf("a"));
                        objects.put(object(bucket, "a", chosen), incoming(bytes(length)));
                    })
                    .doesNotThrowAnyException();
            return source;
        };

        String etag;
        if (inParts) {
            Upload upload = begin("b");
            etag = copyPart(() ->
                            new PartCopy(new SourceRange(replaced.again(), 7, length - 7), opening, part(upload, 1)))
                    .etag();
            objects.uploads().completeWithAllParts(bucket, "b", upload.id());
        } else {
            Replan<ObjectCopy> plan =
                    () -> new ObjectCopy(replaced.again(), opening, object(bucket, "b", chosen), null);
            etag = objects.copy(plan.again(), plan).written().etag();
        }

        byte[] expected = Arrays.copyOfRange(found.getLast(), inParts ? 7 : 0, length);
        assertThat(bytesOf("b")).isEqualTo(expected);
        assertThat(etag).isEqualTo(md5(expected));
    }

    /** The parts of "parts" have 8,000, 2,000 and 2,000 bytes. "log" has one part, whose ETag release 0.5.0 has invented. */
    @ParameterizedTest
    @CsvSource({
        "whole, 0, 5000, false",
        "whole, 0, 4999, true",
        "parts, 0, 8000, false",
        "parts, 8000, 2000, false",
        "parts, 10000, 2000, false",
        "parts, 2000, 2000, true",
        "parts, 8000, 4000, true",
        "parts, 0, 12000, true",
        "log, 0, 30, true"
    })
    void aCopiedPartHasTheDigestsOfAnUploadedOne(String key, int offset, int length, boolean isRead) throws Exception {
        scatter(10);
        write(bucket, "whole", 5000, plain);
        Upload source = begin("parts");
        for (int number : new int[] {2, 5, 6}) {
            objects.uploads().putPart(part(source, number), incoming(bytes(number == 2 ? 8000 : 2000)));
        }
        objects.uploads().completeWithAllParts(bucket, "parts", source.id());
        Upload upload = begin("b");
        Committed<PartReply> uploaded = objects.uploads()
                .putPart(part(upload, 1), incoming(Arrays.copyOfRange(bytesOf(key), offset, offset + length)));
        Replan<PartCopy> plan = range(key, offset, length, part(upload, 2));

        assertThat(objects.uploads().sharePart(plan.again(), plan).isEmpty()).isEqualTo(isRead);
        Committed<PartReply> copied = copyPart(plan);

        assertThat(copied.etag()).isEqualTo(uploaded.etag());
        assertThat(copied.checksum()).isNotNull().isEqualTo(uploaded.checksum());
        assertThat(group.calls(UploadCommand.PutPart.class).getLast().payload()).isInstanceOf(Payload.Shared.class);
    }

    private static String md5(byte[] bytes) throws Exception {
        return HexFormat.of().formatHex(MessageDigest.getInstance("MD5").digest(bytes));
    }
}

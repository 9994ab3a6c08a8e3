package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.UploadId;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.recovery.WindowCommand;
import io.coffer.common.metadata.rewrite.EncryptionProgress;
import io.coffer.gateway.store.bucket.RecoveryWindows;
import io.coffer.metaserver.memory.Interceptor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Clients write, share, move and delete plaintext between any two calls of the job. No version claims an encryption that it lacks, and no plaintext is left
 * whenever the job says that it is done.
 */
class EncryptorSeededTest extends ReencryptionFixture {
    private static final List<String> KEYS = List.of("a", "b", "c", "d");
    private static final int WRITES = 60;

    /** The versions of each key, the newest last. */
    private final Map<String, List<Version>> versions = new TreeMap<>();

    private final Map<String, Open> uploads = new TreeMap<>();
    private Random chance;
    private int writes;
    private boolean isWriting;

    private record Version(VersionId id, byte[] bytes) {}

    private record Open(UploadId id, byte[] part) {}

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void noWriteEscapesTheJob(long seed) throws Exception {
        begin(seed);
        group.upgraded();
        convertAll();
        assertAllRead();
    }

    /** The renewal comes while the conversion is under way, so there are plaintext, derived seals and wrapped data keys. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void noWriteKeepsADataKeyFromBeforeARenewal(long seed) throws Exception {
        begin(seed);
        group.upgraded();
        encryption = Encryption.STORE_KEY;
        while (writes < WRITES / 2) {
            write();
            encryptor.run();
        }
        renew();
        assertThat(rewrites.reencryption().request()).isTrue();
        group.intercept(
                Interceptor.before(_ -> write()).when(_ -> !isWriting && writes < WRITES && chance.nextInt(4) == 0));
        for (int steps = 0; !isDone(); steps++) {
            assertThat(steps).isLessThan(2000);
            encryptor.run();
        }
        group.intercept(Interceptor.NONE);
        assertThat(plaintext(bucket)).isEmpty();
        assertThat(exposedRuns()).isZero();
        assertAllRead();
    }

    private void begin(long seed) throws Exception {
        chance = new Random(seed * 7919);
        bucket = newBucket("bucket");
        if (seed % 2 == 0) {
            bucket = new RecoveryWindows(metadata, buckets)
                    .change(new WindowCommand.SetWindow(
                            bucket.id(), Duration.ofDays(1).toMillis()));
        }
        KEYS.forEach(key -> versions.put(key, new ArrayList<>()));
        while (writes < WRITES / 3) {
            write();
        }
    }

    private void convertAll() throws Exception {
        while (writes < WRITES) {
            write();
            int until = Math.min(WRITES, writes + chance.nextInt(6));
            group.intercept(
                    Interceptor.before(_ -> write()).when(_ -> !isWriting && writes < until && chance.nextInt(6) == 0));
            for (int steps = 0; state() != EncryptionProgress.State.DONE; steps++) {
                assertThat(steps).isLessThan(2000);
                encryptor.run();
                assertClaimsAreTrue();
            }
            group.intercept(Interceptor.NONE);
            // A write may have come just after the answer.
            encryptAll();
            assertThat(plaintext(bucket)).isEmpty();
            assertThat(all())
                    .allMatch(found -> Encryption.STORE_KEY.equals(
                            found.version().attributes().encryption()));
        }
    }

    private void assertAllRead() throws Exception {
        reclaim();
        for (String key : KEYS) {
            for (Version version : versions.get(key)) {
                assertThat(read(bucket, key, new VersionSelector.Exact(version.id())))
                        .isEqualTo(version.bytes());
            }
        }
    }

    private List<ObjectReply> all() {
        return KEYS.stream()
                .flatMap(key -> versions.get(key).stream()
                        .map(version -> find(bucket, key, new VersionSelector.Exact(version.id()))))
                .toList();
    }

    private void assertClaimsAreTrue() {
        assertThat(all())
                .noneMatch(found -> found.version().attributes().encryption() != null
                        && found.runs().stream().anyMatch(PlaintextFixture::isPlaintext));
    }

    private void write() {
        isWriting = true;
        writes++;
        try {
            write(KEYS.get(chance.nextInt(KEYS.size())), KEYS.get(chance.nextInt(KEYS.size())));
        } catch (Exception e) {
            throw new AssertionError(e);
        }
        isWriting = false;
    }

    private void write(String key, String source) throws Exception {
        int length = chance.nextBoolean() ? INLINE : 2000;
        boolean hasSource = !versions.get(source).isEmpty();
        switch (chance.nextInt(7)) {
            case 0 -> add(key, joined(current(key), append(bucket, key, length)));
            case 1, 2 -> {
                if (!versions.get(key).isEmpty()) {
                    delete(bucket, key);
                    versions.get(key).removeLast();
                }
            }
            case 3 -> {
                if (hasSource) {
                    // A copy has the encryption of its source.
                    Encryption usual = encryption;
                    encryption =
                            usual == null ? null : head(source).attributes().encryption();
                    share(bucket, source, bucket, key);
                    encryption = usual;
                    add(key, current(source));
                }
            }
            case 4 -> {
                if (hasSource && current(source).length < SMALL) {
                    compose(bucket, key, source, source);
                    add(key, joined(current(source), current(source)));
                }
            }
            case 5 -> {
                Open open = uploads.remove(key);
                if (open == null) {
                    byte[] part = bytes(length);
                    uploads.put(key, new Open(upload(bucket, key, part), part));
                } else {
                    complete(bucket, key, open.id());
                    add(key, open.part());
                }
            }
            default -> add(key, put(bucket, key, length));
        }
    }

    private byte[] current(String key) {
        return versions.get(key).isEmpty()
                ? new byte[0]
                : versions.get(key).getLast().bytes();
    }

    private void add(String key, byte[] bytes) {
        versions.get(key).add(new Version(head(key).version(), bytes));
    }
}

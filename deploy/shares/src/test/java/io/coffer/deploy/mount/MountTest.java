package io.coffer.deploy.mount;

import static io.coffer.deploy.mount.MountFixture.noise;
import static io.coffer.deploy.mount.MountFixture.refused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.io.MemoryTempDirFactory;
import io.coffer.common.suite.Suite;
import io.coffer.deploy.single.CofferServer;
import io.coffer.gateway.api.files.FileEntry;
import io.coffer.gateway.api.files.FileException.Reason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.UploadPartRequest;

final class MountTest {
    private static final int PART = (int) Parts.FIRST_BYTES;
    private static final int MIB = 1 << 20;
    private static final Duration EXPIRY = Duration.ofMillis(2100);

    @TempDir(factory = MemoryTempDirFactory.class)
    private static Path storeDirectory;

    private static CofferServer store;

    @AutoClose
    private MountFixture m;

    @BeforeAll
    static void startStore() throws Exception {
        store = MountFixture.startStore(storeDirectory);
    }

    @AfterAll
    static void stopStore() {
        store.close();
    }

    @BeforeEach
    void mount(@TempDir(factory = MemoryTempDirFactory.class) Path directory) throws IOException {
        m = new MountFixture(store, directory);
    }

    private Inode create(Inode folder, String name) throws IOException {
        return m.names.create(folder, name, false).file();
    }

    private void write(Inode file, byte[] bytes, int start, int end) throws IOException {
        m.contents.write(file, start, ByteBuffer.wrap(bytes, start, end - start), false);
    }

    @Test
    void filesAreStoredUnderADefaultRetentionOverHttps() throws IOException {
        m.s3.putBucketVersioning(put -> put.bucket(m.bucket).versioningConfiguration(on -> on.status("Enabled")));
        m.s3.putObjectLockConfiguration(put -> put.bucket(m.bucket)
                .objectLockConfiguration(lock -> lock.objectLockEnabled("Enabled")
                        .rule(rule -> rule.defaultRetention(
                                retention -> retention.mode("GOVERNANCE").days(1)))));
        m.restartWithoutSignedBodies(store);

        Inode small = create(m.top, "small");
        m.write(small, 0, "one");
        m.contents.commit(small);
        m.write(small, 3, " two");
        m.contents.commit(small);
        Inode large = m.names
                .create(m.names.makeFolder(m.top, "folder"), "large", true)
                .file();
        byte[] bytes = MountFixture.noise(PART + 1);
        write(large, bytes, 0, bytes.length);
        m.contents.commit(large);

        assertThat(m.get("small")).isEqualTo("one two");
        assertStored("folder/large", bytes);
    }

    private void assertStored(String path, byte[] bytes) {
        assertThat(Arrays.mismatch(m.bytes(path), bytes))
                .as("the first wrong byte")
                .isEqualTo(-1);
    }

    @Test
    void aFreshListingSparesACreationItsLookupAndStillProtectsTheFileOfAnotherClient() throws IOException {
        for (boolean atOnce : List.of(false, true)) {
            m.pass(EXPIRY);
            List<String> before = m.list(m.top);
            m.calls.clear();
            m.contents.commit(m.names.create(m.top, "own-" + atOnce, atOnce).file());
            assertThat(m.calls).hasSize(atOnce ? 2 : 3);

            String name = "foreign-" + atOnce;
            m.put(name, "theirs");
            assertThat(before).doesNotContain(name);
            refused(Reason.EXISTS, () -> m.names.create(m.top, name, atOnce));
            assertThat(m.get(name)).isEqualTo("theirs");

            m.pass(EXPIRY);
            assertThat(m.list(m.top)).contains(name);
            m.put(name + "-folder/file", "theirs");
            refused(Reason.EXISTS, () -> m.names.create(m.top, name + "-folder", atOnce));
        }
    }

    @Test
    void aNewFileShowsInTheShareAtOnceAndInTheBucketWithItsCommit() throws IOException {
        Inode file = create(m.top, "new.txt");
        m.write(file, 6, "world");
        m.write(file, 0, "hello");
        m.pass(EXPIRY);

        assertThat(m.list(m.top)).containsExactly("new.txt");
        assertThat(m.read(m.find("new.txt"))).isEqualTo("hello\0world");
        assertThat(m.keys()).isEmpty();

        m.contents.commit(file);
        assertThat(m.get("new.txt")).isEqualTo("hello\0world");
        assertThat(m.s3.headObject(head -> head.bucket(m.bucket).key("top/new.txt"))
                        .contentType())
                .isEqualTo("text/plain");
    }

    @Test
    void bytesThatWereReadBeforeNeedThePermissionAgain() throws IOException {
        m.put("file", "secret");
        Inode file = m.find("file");
        m.read(file);
        m.calls.clear();
        m.read(file);
        assertThat(m.calls).isEmpty();
        m.pass(EXPIRY);
        assertThat(m.read(file)).isEqualTo("secret");
        assertThat(m.calls).singleElement().extracting("range").isEqualTo("bytes=0-0");

        m.s3.putBucketPolicy(put -> put.bucket(m.bucket).policy("""
                {"Statement":[{"Effect":"Deny","Principal":"*","Action":"s3:GetObject","Resource":"arn:aws:s3:::%s/*"}]}
                """.formatted(m.bucket)));
        m.pass(EXPIRY);
        refused(Reason.DENIED, () -> m.read(file));

        m.s3.deleteBucketPolicy(delete -> delete.bucket(m.bucket));
        assertThat(m.read(file)).isEqualTo("secret");
    }

    @Test
    void forNfsACreationAndATruncationAreStoredAtOnceOrHaveNoEffect() throws IOException {
        m.put("old", "content");
        m.names.create(m.top, "empty", true);
        m.contents.truncate(m.find("old"), 4, true);
        assertThat(m.get("empty")).isEmpty();
        assertThat(m.get("old")).isEqualTo("cont");

        m.failing = PutObjectRequest.class::isInstance;
        refused(Reason.FAILED, () -> m.contents.truncate(m.find("old"), 0, true));
        assertThat(m.read(m.find("old"))).isEqualTo("cont");
    }

    @Test
    void partsAreSentAsTheyFillInAnyOrderAndAgainIfTheyChange() throws IOException {
        byte[] bytes = noise(2 * PART + 100);
        Inode file = create(m.top, "large");
        for (int end = bytes.length; end > 0; end -= MIB) {
            write(file, bytes, Math.max(0, end - MIB), end);
        }
        await().until(() -> Collections.frequency(m.callNames(), "UploadPart") == 2);
        for (int i = 0; i < 3; i++) {
            bytes[i]++;
            write(file, bytes, i, i + 1);
        }

        m.contents.commit(file);

        assertThat(m.calls)
                .filteredOn(UploadPartRequest.class::isInstance)
                .extracting("partNumber")
                .containsExactlyInAnyOrder(1, 2, 1, 3);
        assertStored("large", bytes);
    }

    @Test
    void theCommitOfAGrowingFileMovesOnlyItsEnd() throws IOException {
        byte[] bytes = noise(3 * PART + 10);
        m.put("log", Arrays.copyOf(bytes, 3 * PART - 20));
        Inode file = m.find("log");

        m.calls.clear();
        write(file, bytes, 3 * PART - 20, 3 * PART - 10);
        m.contents.commit(file);
        assertThat(m.calls).singleElement().extracting("writeOffsetBytes").isEqualTo(3L * PART - 20);

        m.calls.clear();
        write(file, bytes, 3 * PART - 10, bytes.length);
        m.contents.commit(file);
        assertThat(m.callNames())
                .containsOnlyOnce("UploadPartCopy")
                .filteredOn("GetObject"::equals)
                .hasSize(4);
        assertThat(m.calls)
                .filteredOn(UploadPartRequest.class::isInstance)
                .extracting("partNumber")
                .containsExactlyInAnyOrder(3, 4);
        assertStored("log", bytes);
    }

    @Test
    void aRefusedAppendBecomesAnUpload() throws IOException {
        m.put("log", "one");
        m.failing = call -> call instanceof PutObjectRequest put && put.writeOffsetBytes() != null;
        m.write(m.find("log"), 3, " two");
        m.contents.commit(m.find("log"));
        assertThat(m.get("log")).isEqualTo("one two");
    }

    @Test
    @Tag(Suite.FEATURES)
    @Tag(Suite.QUICK)
    void randomChangesGiveTheBytesOfALocalFile() throws IOException {
        Random random = new Random(40);
        byte[] model = noise(PART + MIB);
        m.put("file", model);
        Inode file = m.find("file");
        for (int step = 1; step <= Suite.share(60); step++) {
            int at = Math.max(0, random.nextInt(3) * PART + random.nextInt(-3000, 3000));
            if (random.nextInt(5) == 0) {
                model = Arrays.copyOf(model, at);
                m.contents.truncate(file, at, false);
            } else {
                byte[] data = noise(random.nextInt(12) == 0 ? PART + 6000 : random.nextInt(1, 2000));
                model = Arrays.copyOf(model, Math.max(model.length, at + data.length));
                System.arraycopy(data, 0, model, at, data.length);
                m.contents.write(file, at, ByteBuffer.wrap(data), step % 2 == 0);
            }
            int from = Math.min(model.length, Math.max(0, random.nextInt(3) * PART - 4000));
            assertThat(m.contents.read(file, from, 8000))
                    .as("step %d", step)
                    .isEqualTo(ByteBuffer.wrap(model, from, Math.min(8000, model.length - from)));
            if (step % 6 == 0) {
                m.contents.commit(file);
                assertStored("file", model);
            }
        }
        assertThat(m.openUploads()).isZero();
    }

    @Test
    void aFailedCommitCanBeRepeated() throws IOException {
        m.put("file", "old");
        Contents.Handle handle = m.contents.open(m.find("file"), true);
        Inode file = handle.file();
        m.write(file, 0, "one");
        m.failing = _ -> true;
        refused(Reason.FAILED, () -> m.contents.commit(file));
        m.failing = _ -> false;
        m.contents.commit(file);

        assertThat(m.get("file")).isEqualTo("one");

        m.write(file, 0, "two");
        m.contents.release(handle);
        m.contents.retry();

        assertThat(m.get("file")).isEqualTo("two");
    }

    @Test
    void theStoredBytesOfAFileAreAuthorisedAgainAfterAFailedCommit() throws IOException {
        m.put("file", "a secret");
        Inode file = m.contents.open(m.find("file"), true).file();
        m.write(file, 0, "A");
        m.failing = PutObjectRequest.class::isInstance;
        refused(Reason.FAILED, () -> m.contents.commit(file));

        m.failing = _ -> true;
        m.pass(Tree.CACHE_LIFE);
        refused(Reason.FAILED, () -> m.read(file));

        m.failing = _ -> false;
        m.contents.commit(file);
        assertThat(m.get("file")).isEqualTo("A secret");
    }

    @Test
    void aFailedPartFailsALaterWriteAndIsSentAgainByTheCommit() throws IOException {
        byte[] bytes = noise(PART + 1);
        Inode file = create(m.top, "large");
        m.failing = UploadPartRequest.class::isInstance;
        write(file, bytes, 0, PART);
        await().untilAsserted(() -> refused(Reason.FAILED, () -> write(file, bytes, PART, PART + 1)));

        m.failing = _ -> false;
        write(file, bytes, PART, PART + 1);
        m.contents.commit(file);
        assertStored("large", bytes);
    }

    @Test
    void theLastWriteOfAnAnnouncedLengthReportsTheUpload() throws IOException {
        Inode file = create(m.top, "copy");
        m.contents.truncate(file, 4, false);
        m.failing = _ -> true;
        m.write(file, 2, "cd");
        refused(Reason.FAILED, () -> m.write(file, 0, "ab"));
    }

    @Test
    void aRefusalReachesAnSmbClientBeforeItsCloseAndLeavesTheOldFile() throws IOException {
        m.put("file", "old");
        m.put("begun", "old");
        Inode begun = m.find("begun");
        m.contents.truncate(begun, 0, false);
        m.s3.putBucketPolicy(put -> put.bucket(m.bucket).policy("""
                {"Version":"2012-10-17","Statement":[{"Effect":"Deny","Principal":"*","Action":"s3:PutObject","Resource":"arn:aws:s3:::%s/*"}]}
                """.formatted(m.bucket)));

        refused(Reason.DENIED, () -> create(m.top, "new"));
        refused(Reason.DENIED, () -> m.contents.truncate(m.find("file"), 0, false));
        refused(Reason.DENIED, () -> m.contents.write(m.find("file"), 3, ByteBuffer.allocate(1), true));
        refused(Reason.DENIED, () -> m.contents.write(begun, PART, ByteBuffer.allocate(1), true));

        m.s3.deleteBucketPolicy(delete -> delete.bucket(m.bucket));
        refused(Reason.CHANGED, () -> m.contents.commit(begun));
        m.contents.write(m.find("file"), 3, ByteBuffer.wrap(new byte[] {'!'}), true);
        m.contents.commit(m.find("file"));
        assertThat(m.list(m.top)).containsExactly("begun", "file");
        assertThat(List.of(m.get("begun"), m.get("file"))).containsExactly("old", "old!");
        assertThat(m.openUploads()).isZero();
    }

    @Test
    void aReplacementThatARestartHasLostIsNotContinuedOnTheOldFile() throws IOException {
        for (String name : List.of("again", "renamed")) {
            m.put(name, "old");
            m.contents.truncate(m.find(name), 0, false);
            m.write(m.find(name), 0, "NEW F");
        }

        m.restart();

        Inode file = m.find("again");
        refused(Reason.FAILED, () -> m.write(file, 5, "ILE"));
        refused(Reason.FAILED, () -> m.contents.truncate(file, 8, false));
        assertThat(m.read(file)).isEqualTo("old");
        m.contents.truncate(file, 0, false);
        m.write(file, 0, "old");
        m.contents.commit(file);
        m.names.rename(m.top, "renamed", m.top, "other", false);
        m.names.rename(m.top, "other", m.top, "renamed", false);
        for (String name : List.of("again", "renamed")) {
            m.write(m.find(name), 3, "er");
            m.contents.commit(m.find(name));
            assertThat(m.get(name)).isEqualTo("older");
        }
    }

    @Test
    void anSmbClientThatContinuesAfterARestartLearnsOfItsLostWrites() throws IOException {
        for (String name : List.of("written", "flushed", "stored")) {
            m.put(name, "old");
            m.contents.write(m.find(name), 3, ByteBuffer.wrap(new byte[] {'1'}), true);
        }
        m.contents.commit(m.find("stored"));

        m.restart();

        Inode open = m.find("written");
        refused(Reason.CHANGED, () -> m.contents.write(open, 4, ByteBuffer.allocate(1), true));
        refused(Reason.CHANGED, () -> m.contents.write(open, 5, ByteBuffer.allocate(1), true));
        refused(Reason.CHANGED, () -> m.contents.requireNoLostChanges(m.find("flushed")));
        for (String name : List.of("written", "stored")) {
            m.contents.write(m.find(name), m.get(name).length(), ByteBuffer.wrap(new byte[] {'2'}), true);
            m.contents.commit(m.find(name));
        }
        assertThat(List.of(m.get("written"), m.get("stored"))).containsExactly("old2", "old12");
    }

    /** docs/use/shares.md promises 3 seconds and a millisecond for each entry. The kernel's cache of folders takes its part of them. */
    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aChangeThroughS3ShowsWithinThePromisedTime(boolean listed) throws IOException {
        m.put("folder/replaced", "old");
        m.put("folder/deleted", "old");
        Inode folder = m.find("folder");
        if (listed) {
            m.list(folder);
        }
        m.find("folder/replaced");
        m.find("folder/deleted");
        m.put("folder/replaced", "newer");
        m.put("folder/added", "");
        m.s3.deleteObject(delete -> delete.bucket(m.bucket).key("top/folder/deleted"));

        // Using the old answers must not renew them.
        Duration promised = Duration.ofSeconds(3).plusMillis(2).minusMillis((long) (Request.FOLDER_SECONDS * 1000));
        m.pass(promised.dividedBy(2));
        assertThat(m.find("folder/replaced").attributes.size()).isEqualTo(3);
        m.pass(promised.dividedBy(2));

        assertThat(m.find("folder/replaced").attributes.size()).isEqualTo(5);
        refused(Reason.NOT_FOUND, () -> m.find("folder/deleted"));
        assertThat(m.list(folder)).containsExactly("added", "replaced");
    }

    @Test
    void aChangeThroughS3ShowsWhenTheCacheExpires() throws IOException {
        m.put("replaced", "old");
        m.put("deleted", "old");
        m.list(m.top);
        Inode old = m.find("replaced");
        Attributes before = m.tree.attributes(m.top).forNfs(m.tree.now());
        m.put("replaced", "newer");
        m.put("added", "");
        m.s3.deleteObject(delete -> delete.bucket(m.bucket).key("top/deleted"));
        m.calls.clear();
        refused(Reason.NOT_FOUND, () -> m.find("added"));
        assertThat(m.calls).isEmpty();

        m.pass(EXPIRY);

        Attributes after = m.tree.attributes(m.top).forNfs(m.tree.now());
        assertThat(after.modified()).isNotEqualTo(before.modified()).isAfterOrEqualTo(after.changed());
        assertThat(after.modified().getEpochSecond())
                .isEqualTo(before.modified().getEpochSecond());
        assertThat(after.changed()).isEqualTo(before.changed());
        assertThat(m.list(m.top)).containsExactly("added", "replaced");
        assertThat(m.read(m.find("replaced"))).isEqualTo("newer");
        refused(Reason.CHANGED, () -> m.tree.attributes(old));
    }

    @Test
    void aReaderNeverGetsBytesOfASecondVersion() throws IOException {
        m.put("file", noise(3 * MIB));
        Inode file = m.find("file");
        m.contents.read(file, 0, 10);
        m.put("file", new byte[3 * MIB]);

        refused(Reason.CHANGED, () -> m.contents.read(file, 3 * MIB - 10, 10));
        assertThat(m.contents.read(m.find("file"), 0, 10)).isEqualTo(ByteBuffer.allocate(10));
    }

    @ParameterizedTest
    @CsvSource({"10, 5", "10, 10", "9000000, 8999999"})
    void aWriterNeverChangesASecondVersion(int size, int offset) throws IOException {
        m.put("file", noise(size));
        Inode file = m.find("file");
        m.read(file);
        m.write(file, offset, "x");
        m.put("file", new byte[size]);

        refused(Reason.CHANGED, () -> m.contents.commit(file));

        assertStored("file", new byte[size]);
        assertThat(m.openUploads()).isZero();
    }

    @Test
    void aFileThatIsWrittenFromScratchReplacesAnyVersion() throws IOException {
        m.put("file", "first");
        Inode file = m.find("file");
        m.contents.truncate(file, 0, false);
        m.write(file, 0, "mine");
        m.put("file", "second");
        m.contents.commit(file);
        assertThat(m.get("file")).isEqualTo("mine");
    }

    @Test
    void anOpenTemporaryFileIsRenamedOverTheDocument() throws IOException {
        m.put("report", "old");
        m.list(m.top);
        Inode old = m.find("report");
        Inode temporary = create(m.top, "~tmp");
        m.write(temporary, 0, "new");

        m.names.rename(m.top, "~tmp", m.top, "report", true);

        assertThat(m.get("report")).isEqualTo("new");
        assertThat(m.list(m.top)).containsExactly("report");
        assertThat(m.find("report")).isSameAs(temporary);
        refused(Reason.CHANGED, () -> m.read(old));
    }

    @Test
    void aFolderIsRenamedUnderAnUpload() throws IOException {
        byte[] bytes = noise(PART + 5);
        Inode file = create(m.names.makeFolder(m.top, "old"), "large");
        write(file, bytes, 0, PART);
        refused(Reason.NOT_EMPTY, () -> m.names.removeFolder(m.top, "old"));

        m.names.rename(m.top, "old", m.top, "new", true);
        write(file, bytes, PART, bytes.length);
        m.contents.commit(file);

        assertThat(m.keys()).containsExactly("new/", "new/large");
        assertStored("new/large", bytes);
        assertThat(m.openUploads()).isZero();
    }

    @Test
    void handlesAndTimesOutliveRenamesAndRestartsAndUnfinishedUploadsDoNot() throws IOException {
        m.put("a/b/file", "one");
        Inode file = m.find("a/b/file");
        m.write(file, 0, "two");
        m.contents.setModified(file, Instant.ofEpochSecond(1234, 5));
        m.names.rename(m.find("a/b"), "file", m.find("a"), "moved", true);
        m.names.rename(m.top, "a", m.top, "c", true);
        write(create(m.top, "unfinished"), noise(PART), 0, PART);

        m.restart();

        assertThat(m.read(m.tree.node(file.id))).isEqualTo("two");
        assertThat(m.find("c/moved").id).isEqualTo(file.id);
        assertThat(m.find("c/moved").attributes.modified()).isEqualTo(Instant.ofEpochSecond(1234, 5));
        refused(Reason.NOT_FOUND, () -> m.find("unfinished"));
        assertThat(m.openUploads()).isZero();

        m.restart("another bucket", false);
        refused(Reason.CHANGED, () -> m.tree.node(file.id));
    }

    @Test
    void aFolderOutlivesItsLastFileAndADeletedFileIsNotStored() throws IOException {
        m.put("folder/file", "old");
        Inode file = m.find("folder/file");
        m.write(file, 0, "new");

        m.names.removeFile(m.find("folder"), "file");
        m.contents.commit(file);

        assertThat(m.keys()).containsExactly("folder/");
        m.names.removeFolder(m.top, "folder");
        assertThat(m.keys()).isEmpty();
    }

    @Test
    void anOpenFileCanBeDeletedAfterItsObject() throws IOException {
        m.put("file", "old");
        m.write(m.find("file"), 0, "new");
        m.s3.deleteObject(delete -> delete.bucket(m.bucket).key("top/file"));

        m.names.removeFile(m.top, "file");

        refused(Reason.NOT_FOUND, () -> m.find("file"));
    }

    @Test
    void aListingContinuesBehindADeletedEntry() throws IOException {
        List.of("a", "b", "c", "x".repeat(256)).forEach(name -> m.put(name, ""));
        Map.Entry<Long, FileEntry> first = m.tree.listing(m.top).after(0).firstEntry();
        m.names.removeFile(m.top, first.getValue().name());
        m.restart();
        assertThat(m.tree.listing(m.top).after(first.getKey())).hasSize(2);
    }

    @Test
    void namesThatAreTakenOrTooLongAndChangesOfAReadOnlyShareAreRefused() throws IOException {
        m.list(m.top);
        m.put("taken", "content");
        refused(Reason.EXISTS, () -> create(m.top, "taken"));
        refused(Reason.INVALID_NAME, () -> create(m.top, "x".repeat(256)));
        refused(Reason.TOO_LARGE, () -> m.write(m.find("taken"), Long.MAX_VALUE, "x"));

        m.restart("first", true);
        refused(Reason.DENIED, () -> create(m.top, "new"));
        refused(Reason.DENIED, () -> m.contents.open(m.find("taken"), true));
        refused(Reason.DENIED, () -> m.names.removeFile(m.top, "taken"));
        refused(Reason.DENIED, () -> m.names.rename(m.top, "taken", m.top, "other", true));
    }

    @Test
    void thePartsCoverAFileWithinTheLimitsOfS3() {
        for (int part = 0; part < 10_000; part++) {
            assertThat(Parts.start(part + 1) - Parts.start(part)).isBetween(Parts.FIRST_BYTES, Parts.MAX_BYTES);
            assertThat(List.of(Parts.at(Parts.start(part)), Parts.at(Parts.start(part + 1) - 1)))
                    .containsOnly(part);
        }
    }
}

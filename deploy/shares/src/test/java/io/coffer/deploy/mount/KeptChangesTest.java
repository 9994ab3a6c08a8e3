package io.coffer.deploy.mount;

import static io.coffer.deploy.mount.MountFixture.refused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.coffer.common.io.MemoryTempDirFactory;
import io.coffer.deploy.single.CofferServer;
import io.coffer.gateway.api.files.FileException.Reason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;

/** A share loses neither the attributes of a file that it changes, nor the bytes of a file whose close fails. */
final class KeptChangesTest {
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

    private void writeBySmb(Inode file, long offset, String text) throws IOException {
        m.contents.write(file, offset, StandardCharsets.UTF_8.encode(text), true);
    }

    private void tag(String value) {
        m.s3.putObjectTagging(put -> put.bucket(m.bucket)
                .key("top/file")
                .tagging(all -> all.tagSet(tag -> tag.key("class").value(value))));
    }

    private String tag() {
        return m.s3.getObjectTagging(get -> get.bucket(m.bucket).key("top/file"))
                .tagSet()
                .getFirst()
                .value();
    }

    @ParameterizedTest
    @ValueSource(strings = {"byte", "append", "truncation", "emptying", "parts", "time"})
    void aChangeKeepsTheAttributes(String change) throws IOException {
        m.s3.putObject(
                put -> put.bucket(m.bucket)
                        .key("top/file")
                        .contentType("text/x-record")
                        .metadata(Map.of("case", "4711", "mtime", "1"))
                        .tagging("class=secret")
                        .storageClass("STANDARD_IA")
                        .serverSideEncryption("aws:kms"),
                RequestBody.fromString("a text"));
        Inode file = m.find("file");

        switch (change) {
            case "byte" -> writeBySmb(file, 0, "A");
            case "append" -> writeBySmb(file, 6, "!");
            case "truncation" -> m.contents.truncate(file, 1, true);
            case "emptying" -> m.contents.truncate(file, 0, false);
            case "parts" -> writeBySmb(file, Parts.FIRST_BYTES, "!");
            default -> m.contents.setModified(file, Instant.EPOCH);
        }
        m.contents.commit(file);

        HeadObjectResponse head = m.s3.headObject(get -> get.bucket(m.bucket).key("top/file"));
        assertThat(List.of(tag(), head.contentType(), head.storageClassAsString(), head.serverSideEncryptionAsString()))
                .containsExactly("secret", "text/x-record", "STANDARD_IA", "aws:kms");
        assertThat(head.metadata()).contains(entry("case", "4711"));
        assertThat(head.metadata().containsKey("mtime")).isEqualTo(change.equals("time"));
    }

    @Test
    void aTagThatArrivesDuringAnUploadIsKept() throws IOException {
        m.put("file", "old");
        Inode file = m.find("file");
        m.contents.write(file, Parts.FIRST_BYTES, ByteBuffer.allocate((int) Parts.FIRST_BYTES), true);
        tag("secret");

        refused(Reason.FAILED, () -> m.contents.commit(file));
        m.contents.commit(file);

        assertThat(tag()).isEqualTo("secret");
    }

    @Test
    void anEmptyFileIsOpenedOnlyIfTheStoreServesIt() throws IOException {
        m.put("file", "");
        m.list(m.top);
        Inode file = m.find("file");
        m.s3.putBucketPolicy(put -> put.bucket(m.bucket).policy("""
            {"Statement":[{"Effect":"Deny","Principal":"*","Action":"s3:GetObject","Resource":"arn:aws:s3:::%s/*"}]}
            """.formatted(m.bucket)));

        refused(Reason.DENIED, () -> m.contents.open(file, false));
    }

    @Test
    void aLargeObjectOfSwiftIsRenamedAndDeletedButNotOpened() throws IOException {
        m.put("large", "");
        m.segmented = true;

        refused(Reason.DENIED, () -> m.contents.open(m.find("large"), false));
        m.names.rename(m.top, "large", m.top, "moved", false);
        assertThat(m.keys()).containsExactly("moved");
        m.names.removeFile(m.top, "moved");

        assertThat(m.keys()).doesNotContain("moved");
    }

    /** Leaves the files "changed", "new" and "replaced" waiting, and the store down. */
    private void failCloses() throws IOException {
        m.put("changed", "old text");
        m.put("replaced", "old text");
        List<Contents.Handle> handles = List.of(
                m.contents.open(m.find("changed"), true),
                m.contents.open(m.find("replaced"), true),
                m.names.create(m.top, "new", false));
        m.contents.truncate(m.find("replaced"), 0, false);
        for (Contents.Handle handle : handles) {
            writeBySmb(handle.file(), 0, "NEW");
        }
        m.failing = _ -> true;
        for (Contents.Handle handle : handles) {
            refused(Reason.FAILED, () -> m.contents.flush(handle));
        }
    }

    private List<Path> spooled(String ending) throws IOException {
        try (Stream<Path> all = Files.list(m.directory)) {
            return all.filter(path -> path.toString().endsWith(ending)).toList();
        }
    }

    private long waiting() {
        return m.contents.metrics.of(m.top).waiting().sum();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void aFailedCloseIsStoredLater(int restarts) throws IOException {
        failCloses();
        for (int i = 0; i < restarts; i++) {
            m.restart();
        }
        m.contents.retry();
        refused(Reason.FAILED, () -> writeBySmb(m.find("new"), 0, "later"));
        assertThat(waiting()).isEqualTo(3);

        m.failing = _ -> false;
        assertThat(m.list(m.top)).containsExactly("changed", "new", "replaced");
        assertThat(m.read(m.find("changed"))).isEqualTo("NEW text");
        m.contents.retry();

        assertThat(List.of(m.get("changed"), m.get("new"), m.get("replaced")))
                .containsExactly("NEW text", "NEW", "NEW");
        assertThat(waiting()).isZero();
        assertThat(spooled(Spool.ENDING)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDeniedCloseIsStoredLaterOnlyIfItsClientHidesTheFailure(boolean bySmb) throws IOException {
        m.put("file", "old");
        Contents.Handle handle = m.contents.open(m.find("file"), true);
        m.contents.write(handle.file(), 0, StandardCharsets.UTF_8.encode("NEW"), bySmb);
        m.s3.putBucketPolicy(put -> put.bucket(m.bucket).policy("""
                {"Statement":[{"Effect":"Deny","Principal":"*","Action":"s3:PutObject","Resource":"arn:aws:s3:::%s/*"}]}
                """.formatted(m.bucket)));

        refused(Reason.DENIED, () -> m.contents.flush(handle));
        m.contents.release(handle);
        String shown = m.read(m.find("file"));
        m.s3.deleteBucketPolicy(delete -> delete.bucket(m.bucket));
        m.contents.retry();

        assertThat(List.of(shown, m.get("file"))).containsOnly(bySmb ? "NEW" : "old");
        assertThat(waiting()).isZero();
    }

    @Test
    void aWaitingFileReplacesNoNewerObjectAndIsSetAside() throws IOException {
        failCloses();
        List<String> names = List.of("changed", "new", "replaced");
        names.forEach(name -> m.put(name, "newer"));

        m.failing = _ -> false;
        m.contents.retry();
        assertThat(waiting()).isZero();
        m.restart();

        assertThat(names).map(m::get).containsOnly("newer");
        assertThat(spooled(".rejected"))
                .hasSize(3)
                .allSatisfy(path -> assertThat(path).content().startsWith("NEW"));
    }

    @Test
    void theWaitingFilesOfARemovedShareAreSetAside() throws IOException {
        failCloses();

        m.restart("another bucket", false);

        assertThat(spooled(".rejected")).hasSize(3);
    }

    @Test
    void neitherADeletedFileNorAnOpenOneReturnsAfterARestart() throws IOException {
        failCloses();
        m.failing = _ -> false;
        m.names.removeFile(m.top, "new");
        writeBySmb(m.names.create(m.top, "open", false).file(), 0, "half");

        m.restart();
        m.contents.retry();

        assertThat(m.keys()).containsExactly("changed", "replaced");
        assertThat(spooled(Spool.ENDING)).isEmpty();
    }
}

package io.coffer.deploy.mount;

import static io.coffer.deploy.mount.MountFixture.refused;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.io.MemoryTempDirFactory;
import io.coffer.common.suite.Suite;
import io.coffer.deploy.single.CofferServer;
import io.coffer.gateway.api.files.FileException.Reason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two users of a share for domain users. */
@Tag(Suite.FEATURES)
final class ViewsTest {
    private static final int ANN = 1001;
    private static final int BOB = 1002;

    @TempDir(factory = MemoryTempDirFactory.class)
    private static Path storeDirectory;

    private static CofferServer store;

    @AutoClose
    private MountFixture m;

    private Inode ann;
    private Inode bob;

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
        m.put("file", "old");
        ann = m.tree.top("team@ann", ANN);
        bob = m.tree.top("team@bob", BOB);
    }

    @Test
    @Tag(Suite.CI)
    void theSenderSelectsTheViewAndNobodyElseGetsIn() throws IOException {
        assertThat(m.tree.top("team@ann", 0)).isSameAs(ann);
        assertThat(m.tree.top("team@ann", BOB)).isSameAs(bob);
        Inode file = m.tree.lookUp(ann, "file");
        for (int user : new int[] {BOB, 0, Mount.OWNER}) {
            refused(Reason.DENIED, () -> file.requireOpenTo(user));
        }
        long shown = m.tree.inodes.of(file);
        refused(Reason.CHANGED, () -> m.tree.node(shown));
    }

    @Test
    @Tag(Suite.CI)
    void noListingBlockOrDraftServesAnotherUser() throws IOException {
        Inode own = m.tree.lookUp(ann, "file");
        Inode other = m.tree.lookUp(bob, "file");
        assertThat(m.read(own)).isEqualTo("old");
        m.write(own, 0, "new");
        m.names.create(ann, "unstored", false);
        assertThat(m.list(ann)).containsExactly("file", "unstored");

        m.failing = _ -> true;
        refused(Reason.FAILED, () -> m.read(other));
        refused(Reason.FAILED, () -> m.list(bob));
        m.failing = _ -> false;
        assertThat(m.read(other)).isEqualTo("old");
        assertThat(m.list(bob)).containsExactly("file");
    }

    @Test
    void aFileHasOneInodeForAllUsersThatFollowsRenames() throws IOException {
        m.put("folder/inner", "x");
        Inode inner = m.tree.lookUp(m.tree.lookUp(bob, "folder"), "inner");
        long number = m.tree.inodes.of(inner);

        m.names.rename(ann, "folder", ann, "moved", false);

        for (Inode top : new Inode[] {ann, bob}) {
            assertThat(m.tree.inodes.of(m.tree.lookUp(m.tree.lookUp(top, "moved"), "inner")))
                    .isEqualTo(number);
        }
        assertThat(m.tree.inodes.of(inner)).isNotEqualTo(number);
    }

    @Test
    void aStoredChangeAndItsTimeReachOtherUsersAtOnceButAReadersTimeDoesNot() throws IOException {
        Instant time = Instant.ofEpochSecond(1_000_000_000);
        m.read(m.tree.lookUp(bob, "file"));
        m.pass(Duration.ofMillis(1));
        Inode own = m.tree.lookUp(ann, "file");
        m.write(own, 0, "new");
        m.contents.commit(own);
        m.contents.setModified(own, time);

        Inode other = m.tree.lookUp(bob, "file");
        assertThat(m.read(other)).isEqualTo("new");
        m.contents.setModified(other, Instant.EPOCH);
        assertThat(m.tree.lookUp(m.tree.top("team@cid", 1003), "file")
                        .attributes
                        .modified())
                .isEqualTo(time);
    }

    /** The close would lose one of the changes, and SMB clients do not report that. */
    @Test
    void aFileWithUnstoredChangesIsNeitherChangedNorMovedByAnotherUser() throws IOException {
        m.put("folder/log", "old");
        Inode folder = m.tree.lookUp(bob, "folder");
        Inode own = m.tree.lookUp(m.tree.lookUp(ann, "folder"), "log");
        Inode other = m.tree.lookUp(folder, "log");
        m.write(own, 3, "1");
        m.names.create(ann, "lock", false);

        refused(Reason.DENIED, () -> m.write(other, 3, "2"));
        refused(Reason.DENIED, () -> m.names.rename(folder, "log", folder, "moved", false));
        refused(Reason.DENIED, () -> m.names.rename(bob, "folder", bob, "moved", false));
        refused(Reason.DENIED, () -> m.names.create(bob, "lock", false));
        m.names.create(bob, "fold", false);

        m.pass(Duration.ofMillis(1));
        m.contents.commit(own);
        Inode again = m.tree.lookUp(folder, "log");
        m.write(again, 4, "2");
        m.contents.commit(again);
        assertThat(m.get("folder/log")).isEqualTo("old12");
    }

    @Test
    void aUserWhoOpenedAFileWhileItWasEmptyDoesNotReplaceAnothersBytes() throws IOException {
        m.put("empty", "");
        Inode own = m.tree.lookUp(ann, "empty");
        Inode other = m.tree.lookUp(bob, "empty");
        m.pass(Duration.ofMillis(1));
        m.write(own, 0, "first");
        m.contents.commit(own);

        refused(Reason.CHANGED, () -> m.write(other, 5, "second"));
    }

    @Test
    void aRestartAbortsAUsersUploadAndKeepsItsNodes() throws IOException {
        Inode file = m.names.create(ann, "large", false).file();
        m.contents.write(file, 0, ByteBuffer.allocate((int) Parts.FIRST_BYTES), false);
        long id = m.tree.lookUp(ann, "file").id;
        assertThat(m.openUploads()).isOne();

        m.restart();

        assertThat(m.openUploads()).isZero();
        assertThat(m.tree.node(id).export.user()).isEqualTo(ANN);
    }
}

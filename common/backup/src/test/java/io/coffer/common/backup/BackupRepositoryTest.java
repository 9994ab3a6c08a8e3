package io.coffer.common.backup;

import static io.coffer.common.backup.TestEnvironment.OWNER;
import static io.coffer.common.backup.TestEnvironment.backUp;
import static io.coffer.common.backup.TestEnvironment.restore;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.concurrent.Parallel;
import io.coffer.common.id.ClusterId;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.StorageFile;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.time.ManualTime;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class BackupRepositoryTest {
    private static final BackupKey KEY = passphrase("correct horse");

    private final ManualTime time = new ManualTime(1_800_000_000_000L);
    private final Environment environment = TestEnvironment.of(new SplittableRandom(1), time);
    private final CrashableFileSystem files = new CrashableFileSystem();
    private final DirectoryTarget target = new DirectoryTarget(files);
    private final Map<String, byte[]> content = new TreeMap<>();

    private static BackupKey passphrase(String text) {
        try {
            return BackupKey.ofPassphrase(text);
        } catch (BackupException e) {
            throw new AssertionError(e);
        }
    }

    @BeforeEach
    void fill() {
        content.put("cluster/authority", "the authority's secret".getBytes(StandardCharsets.UTF_8));
        content.put("groups/0/000001.sst", random(10_500, 1));
        content.put("groups/0/CURRENT", new byte[0]);
        content.put("groups/3/000001.sst", random(5_000, 2));
    }

    private static byte[] random(int length, long seed) {
        byte[] bytes = new byte[length];
        new SplittableRandom(seed).nextBytes(bytes);
        return bytes;
    }

    private BackupRepository open() throws IOException {
        return BackupRepository.open(target, KEY, OWNER, environment);
    }

    private static void assertSame(Map<String, byte[]> found, Map<String, byte[]> expected) {
        assertThat(found.keySet()).isEqualTo(expected.keySet());
        expected.forEach((path, bytes) -> assertThat(found.get(path)).as(path).isEqualTo(bytes));
    }

    @Test
    void aBackupComesBackByteByByte() throws Exception {
        BackupSummary made = backUp(open(), content);
        assertThat(made.files()).isEqualTo(4);
        assertThat(made.bytes()).isEqualTo(15_522).isEqualTo(made.newBytes());
        assertThat(made.id()).startsWith("20270115t080000-");

        BackupRepository opened = BackupRepository.openToRead(target, KEY, environment);
        assertThat(opened.owner()).isEqualTo(OWNER);
        assertThat(opened.list().backups()).containsExactly(made);
        assertSame(restore(opened, made.id()), content);
        opened.read(made.id()).verify(read -> {});
    }

    @Test
    void aFileIsCopiedFromAndToAnOpenOne() throws Exception {
        CrashableFileSystem disk = new CrashableFileSystem();
        byte[] bytes = random(4_321, 3);
        String id;
        try (StorageFile from = disk.open("from", OpenMode.CREATE);
                BackupWriter writer = open().write()) {
            from.write(ByteBuffer.wrap(bytes), 0);
            writer.add("a", from);
            id = writer.finish(TestEnvironment.point(1)).id();
        }
        try (StorageFile to = disk.open("to", OpenMode.CREATE)) {
            open().read(id).copy("a", to);
        }
        disk.syncDirectory("");
        disk.crashLosingAllUnsynced();
        assertThat(disk.readSmall("to", 10_000)).isEqualTo(bytes);
    }

    @Test
    void aContentIsStoredOnceWhateverItsNameIs() throws Exception {
        BackupRepository repository = open();
        backUp(repository, content);
        int before = files.list("pieces").size();
        byte[] old = content.remove("groups/0/000001.sst");
        content.put("groups/0/000009.sst", old);
        // Another one under a name that was there.
        content.put("groups/3/000001.sst", random(5_000, 9));
        BackupSummary second = backUp(repository, content);
        assertThat(second.newBytes()).isEqualTo(5_000);
        // Five of the file, one of the table.
        assertThat(files.list("pieces")).hasSize(before + 6);
        assertSame(restore(repository, second.id()), content);
    }

    @Test
    void aFileThatTheLastBackupHasNeedntBeReadAgain() throws Exception {
        BackupRepository repository = open();
        BackupSummary first;
        try (BackupWriter writer = open().write()) {
            Parallel.forEach(
                    "test",
                    4,
                    content.entrySet(),
                    file -> writer.add(
                            file.getKey(),
                            "mark " + file.getKey(),
                            file.getValue().length,
                            new ByteArrayInputStream(file.getValue())));
            first = writer.finish(TestEnvironment.point(1));
        }
        String id;
        try (BackupWriter writer = repository.write()) {
            for (BackupEntry entry : repository.read(first.id()).entries()) {
                assertThat(writer.addKnown(entry.path(), "mark " + entry.path(), entry.length()))
                        .isTrue();
            }
            assertThat(writer.addKnown("other", "mark other", 5)).isFalse();
            writer.add("other", 5, new ByteArrayInputStream(new byte[5]));
            id = writer.finish(TestEnvironment.point(1)).id();
        }
        content.put("other", new byte[5]);
        repository.delete(first.id());
        assertSame(restore(repository, id), content);
    }

    @Test
    void withoutTheEndThereIsNoBackup() throws Exception {
        BackupRepository repository = open();
        try (BackupWriter writer = repository.write()) {
            writer.add("a", 3, new ByteArrayInputStream(new byte[3]));
        }
        assertThat(repository.list().backups()).isEmpty();
        try (BackupWriter writer = repository.write()) {
            assertThatThrownBy(() -> writer.add("a", 3, new ByteArrayInputStream(new byte[2])))
                    .hasMessage("'a' became shorter while it was backed up");
            assertThatThrownBy(() -> writer.add("b", 3, new ByteArrayInputStream(new byte[4])))
                    .hasMessage("'b' became longer while it was backed up");
        }
    }

    @Test
    void anotherPassphraseIsToldAtOnce() throws Exception {
        open();
        assertThatThrownBy(() -> BackupRepository.open(target, passphrase("wrong"), OWNER, environment))
                .isInstanceOf(BackupException.class)
                .hasMessageStartingWith("this passphrase or key file doesn't open the backups in ");
        assertThatThrownBy(() -> BackupRepository.open(target, BackupKey.NONE, OWNER, environment))
                .hasMessageEndingWith("are encrypted: give their passphrase or key file");
        BackupKey file = BackupKey.ofFile("correct horse\n".getBytes(StandardCharsets.UTF_8));
        assertThat(BackupRepository.open(target, file, OWNER, environment).isEncrypted())
                .isTrue();
    }

    @Test
    void aPassphraseIsTheSameWhicheverEditorSavedIt() throws Exception {
        BackupKey plain = passphrase("naïve horse");
        BackupRepository.open(target, plain, OWNER, environment);
        for (String encoding : new String[] {"utf-8", "utf-16le", "utf-16be"}) {
            BackupKey saved = BackupKey.ofFile("\uFEFFnaïve horse\r\n".getBytes(encoding));
            assertOpens(target, saved);
            DirectoryTarget other = new DirectoryTarget(files.subdirectory(encoding));
            BackupRepository.open(other, saved, OWNER, environment);
            assertOpens(other, plain);
        }
    }

    @Test
    void blanksThatAKeyFileHasGainedDoNotCount() throws Exception {
        BackupRepository.open(target, passphrase("correct horse"), OWNER, environment);
        BackupKey padded = BackupKey.ofFile("correct horse \t\r\n".getBytes(StandardCharsets.UTF_8));
        assertOpens(target, padded);
        assertThat(padded.secret()).asString().isEqualTo("correct horse");
    }

    @Test
    void aRepositoryThatWasMadeWithWhiteSpaceOpens() throws Exception {
        BackupRepository.open(target, passphrase(" correct horse "), OWNER, environment);
        BackupKey padded = BackupKey.ofFile(" correct horse \n".getBytes(StandardCharsets.UTF_8));
        assertOpens(target, padded);
        assertThat(padded.secret()).as("for a new repository").asString().isEqualTo("correct horse");
    }

    @Test
    void aRepositoryThatWasMadeWithUnconvertedBytesOpens() throws Exception {
        for (String text : new String[] {"\uFEFFcorrect horse", "\uFEFF"}) {
            DirectoryTarget place = new DirectoryTarget(files.subdirectory("of" + text.length()));
            BackupRepository.open(place, passphrase(text), OWNER, environment);
            assertOpens(place, BackupKey.ofFile((text + "\n").getBytes(StandardCharsets.UTF_8)));
        }
    }

    @Test
    void aBinaryKeyThatBeginsLikeTextIsNotConverted() throws Exception {
        byte[] loneSurrogate = {(byte) 0xFE, (byte) 0xFF, (byte) 0xDC, 1, 2, 3};
        assertThat(BackupKey.ofFile(loneSurrogate).secret()).isEqualTo(loneSurrogate);
    }

    @Test
    void aByteOrderMarkAloneMakesNoRepository() throws Exception {
        BackupKey empty = BackupKey.ofFile("\uFEFF\r\n".getBytes(StandardCharsets.UTF_16LE));
        assertThatThrownBy(() -> BackupRepository.open(target, empty, OWNER, environment))
                .hasMessageStartingWith("the key file is empty");
    }

    private void assertOpens(BackupTarget place, BackupKey key) throws Exception {
        assertThat(BackupRepository.openToRead(place, key, environment).isEncrypted())
                .isTrue();
    }

    @Test
    void withAKeyNothingCanBeReadAndWithoutOneEverything() throws Exception {
        backUp(open(), content);
        assertThat(everything())
                .doesNotContain("secret", "authority", OWNER.cluster().toString());
        DirectoryTarget other = new DirectoryTarget(files.subdirectory("plain"));
        BackupRepository plain = BackupRepository.open(other, BackupKey.NONE, OWNER, environment);
        BackupSummary made = backUp(plain, content);
        assertThat(plain.isEncrypted()).isFalse();
        assertThat(everything()).contains("the authority's secret");
        assertSame(restore(BackupRepository.openToRead(other, BackupKey.NONE, environment), made.id()), content);
        assertThatThrownBy(() -> BackupRepository.open(other, KEY, OWNER, environment))
                .hasMessageContaining("are not encrypted");
    }

    private String everything() throws IOException {
        StringBuilder all = new StringBuilder();
        for (String root : List.of("", "plain")) {
            for (String directory : List.of("pieces", "backups")) {
                String path = root.isEmpty() ? directory : root + '/' + directory;
                for (String name : files.exists(path) ? files.list(path) : List.<String>of()) {
                    all.append(name)
                            .append(new String(
                                    files.readSmall(path + '/' + name, 1 << 20), StandardCharsets.ISO_8859_1));
                }
            }
        }
        return all.append(new String(files.readSmall("repository", 1 << 20), StandardCharsets.ISO_8859_1))
                .toString();
    }

    @Test
    void aPlaceBelongsToOneClusterAndOneHistoryOfIt() throws Exception {
        BackupRepository old = open();
        backUp(old, content);
        BackupOwner other = new BackupOwner(new ClusterId(new UUID(9, 9)), OWNER.history());
        assertThatThrownBy(() -> BackupRepository.open(target, KEY, other, environment))
                .isInstanceOf(BackupException.class)
                .hasMessageContaining("belong to another cluster, " + OWNER.cluster());
        assertThatThrownBy(() -> BackupRepository.takeOver(target, KEY, other, environment))
                .hasMessageContaining("belong to another cluster");
        BackupOwner restored = new BackupOwner(OWNER.cluster(), new UUID(5, 6));
        assertThatThrownBy(() -> BackupRepository.open(target, KEY, restored, environment))
                .isInstanceOf(BackupException.class)
                .hasMessageContaining("before a restore, or to a copy of it");
        assertThat(old.list().backups()).hasSize(1);

        BackupRepository taken = BackupRepository.takeOver(target, KEY, restored, environment);
        assertThat(backUp(taken, content).newBytes()).isZero();
        // Also the one who had it open.
        assertThatThrownBy(old::write).hasMessageContaining("before a restore, or to a copy of it");
        assertThatThrownBy(this::open).hasMessageContaining("before a restore, or to a copy of it");
    }

    @Test
    void aPlaceFromBeforeARenewalTakesNoBackupAndStillRestores() throws Exception {
        ClusterKey first = ClusterKey.make(new SecureRandom());
        assertThat(BackupOwner.of(OWNER.cluster(), OWNER.history(), first)).isEqualTo(OWNER);
        backUp(open(), content);
        BackupOwner renewed =
                BackupOwner.of(OWNER.cluster(), OWNER.history(), first.with(ClusterKey.make(new SecureRandom())));

        assertThatThrownBy(() -> BackupRepository.open(target, KEY, renewed, environment))
                .hasMessageContaining("a new location and a new passphrase");
        assertThatThrownBy(() -> BackupRepository.takeOver(target, KEY, renewed, environment))
                .hasMessageContaining("a new location and a new passphrase");
        assertThat(BackupRepository.openToRead(target, KEY, environment).list().backups())
                .hasSize(1);

        BackupTarget fresh = new DirectoryTarget(files.subdirectory("fresh"));
        backUp(BackupRepository.open(fresh, KEY, renewed, environment), content);
        assertThat(BackupRepository.openToRead(fresh, KEY, environment).owner()).isEqualTo(renewed);
    }

    @Test
    void oneCopyOfTheHeaderIsEnoughAndTheOtherIsMadeAgain() throws Exception {
        BackupRepository repository = open();
        backUp(repository, content);
        files.replace("repository", new byte[20]);
        backUp(open(), content);
        files.delete("repository-copy");
        backUp(open(), content);
        files.delete("repository");
        assertThat(open().list().backups()).hasSize(3);
        files.delete("repository-copy");
        assertThatThrownBy(this::open).hasMessageContaining("that opens them is missing");
    }

    @Test
    void whatANewerReleaseHasWrittenIsRefusedAndKept() throws Exception {
        BackupRepository repository = open();
        BackupSummary made = backUp(repository, content);
        byte[] record = files.readSmall("backups/" + made.id(), 10_000);
        record[0]++;
        files.replace("backups/" + made.id(), record);
        assertThatThrownBy(() -> repository.read(made.id())).hasMessageContaining("written by a newer release");
        assertThat(repository.list().unreadable().get(made.id())).contains("written by a newer release");
        assertThatThrownBy(() -> repository.expire(new ExpiryRule(1, 0))).hasMessageContaining("newer release");

        byte[] header = files.readSmall("repository", 10_000);
        header[8]++;
        files.replace("repository", header);
        assertThatThrownBy(this::open).hasMessageContaining("were made by a newer release");
        assertThatThrownBy(repository::write).hasMessageContaining("were made by a newer release");
        assertThat(files.readSmall("repository", 10_000)).isEqualTo(header);
    }

    @Test
    void verifyFindsDamageAndTheNextBackupStoresItAnew() throws Exception {
        BackupRepository repository = open();
        BackupSummary first = backUp(repository, content);
        for (String piece : List.copyOf(files.list("pieces"))) {
            byte[] bytes = files.readSmall("pieces/" + piece, 10_000);
            if (bytes.length > 900) {
                bytes[500] ^= 1;
                files.replace("pieces/" + piece, bytes);
                break;
            }
        }
        assertThatThrownBy(() -> repository.read(first.id()).verify(read -> {}))
                .isInstanceOf(DamagedException.class)
                .hasMessageContaining("1 of its 4 files can't be restored, the first is 'groups/");
        assertThatThrownBy(() -> restore(repository, first.id())).isInstanceOf(DamagedException.class);
        time.advance(Duration.ofDays(2));
        BackupSummary second = backUp(repository, content);
        assertThat(second.newBytes()).isEqualTo(TestEnvironment.PIECE_BYTES);
        repository.read(second.id()).verify(read -> {});
        // The damaged one doesn't keep the good one from being the newest good one.
        time.advance(Duration.ofDays(100));
        assertThat(repository.expire(new ExpiryRule(0, 1))).containsExactly(first.id());
        assertSame(restore(repository, second.id()), content);
    }

    @Test
    void aGoodBackupDoesNotExpireInFavourOfOneWhosePiecesAreDamaged() throws Exception {
        BackupRepository repository = open();
        String good = backUp(repository, content).id();
        List<String> before = target.list("pieces");
        time.advance(Duration.ofHours(1));
        content.put("groups/3/000002.sst", random(500, 3));
        String bad = backUp(repository, content).id();
        for (String piece : target.list("pieces")) {
            if (!before.contains(piece) && Arrays.equals(sealed().get("pieces/" + piece), random(500, 3))) {
                target.put("pieces/" + piece, random(600, 4));
            }
        }
        assertThat(repository.expire(new ExpiryRule(1, 0))).isEmpty();

        time.advance(Duration.ofHours(1));
        String next = backUp(repository, content).id();
        assertThat(repository.expire(new ExpiryRule(1, 0))).containsExactly(bad, good);
        repository.read(next).verify(read -> {});
    }

    @Test
    void aBackupThatIsDatedAheadGoesOnceAGoodOneHasAllItsChanges() throws Exception {
        BackupRepository repository = open();
        long now = time.millis();
        time.setWallMillis(now + Duration.ofDays(365).toMillis());
        BackupSummary ahead = backUp(repository, content);
        time.setWallMillis(now);
        BackupSummary stale = backUp(repository, Map.of("groups/0/CURRENT", new byte[0]));
        repository.expireBefore(stale, 1);
        assertThat(repository.list().backups()).extracting(BackupSummary::id).containsExactly(ahead.id(), stale.id());

        List<String> before = target.list("pieces");
        content.put("groups/3/000002.sst", random(500, 3));
        BackupSummary bad = backUp(repository, content);
        for (String piece : target.list("pieces")) {
            if (!before.contains(piece) && Arrays.equals(sealed().get("pieces/" + piece), random(500, 3))) {
                target.put("pieces/" + piece, random(600, 4));
            }
        }
        repository.expireBefore(bad, 1);
        assertThat(repository.list().backups()).hasSize(3);

        BackupSummary next = backUp(repository, content);
        repository.expireBefore(next, 1);
        assertThat(repository.list().backups()).extracting(BackupSummary::id).containsExactly(next.id());
        assertSame(restore(repository, next.id()), content);
    }

    @Test
    void deletedBackupsLeaveNothingThatNoOtherOneNeeds() throws Exception {
        BackupRepository repository = open();
        List<String> ids = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            content.put("groups/3/" + i, random(2_000, 20 + i));
            content.remove("groups/3/" + (i - 2));
            ids.add(backUp(repository, content).id());
            time.advance(Duration.ofDays(1));
        }
        assertThat(repository.expire(new ExpiryRule(2, 0))).containsExactly(ids.get(1), ids.get(0));
        repository.delete(ids.get(2));
        assertSame(restore(repository, ids.get(3)), content);
        assertThat(new HashSet<>(files.list("pieces"))).isEqualTo(Sweep.uses(sealed(), ids.get(3)));
        assertThat(files.list("withdrawn")).isEmpty();
        assertThat(files.list("leases")).isEmpty();
        time.advance(Duration.ofDays(1000));
        assertThat(repository.expire(new ExpiryRule(0, 1))).isEmpty();
        assertThatThrownBy(() -> repository.delete("x")).hasMessageContaining("there is no backup 'x'");
    }

    @Test
    void aJumpOfTheHostsClockCountsOnceAWeekOfBackupsHasFollowedIt() throws Exception {
        BackupRepository repository = open();
        ExpiryRule month = new ExpiryRule(0, 30);
        String first = backUp(repository, content).id();
        time.advance(Duration.ofDays(1));
        String second = backUp(repository, content).id();
        time.advance(Duration.ofDays(365));
        assertThat(repository.expire(month)).isEmpty();
        for (int day = 0; day < 7; day++) {
            backUp(repository, content);
            assertThat(repository.expire(month)).isEmpty();
            time.advance(Duration.ofDays(1));
        }
        backUp(repository, content);
        assertThat(repository.expire(month)).containsExactly(second, first);
    }

    @Test
    void nothingGoesWhileNobodyKnowsWhatADamagedBackupNeeds() throws Exception {
        BackupRepository repository = open();
        String first = backUp(repository, content).id();
        time.advance(Duration.ofDays(1));
        content.put("new", new byte[10]);
        Set<String> before = new HashSet<>(files.list("pieces"));
        String second = backUp(repository, content).id();
        time.advance(Duration.ofDays(1));
        content.put("new", new byte[11]);
        String third = backUp(repository, content).id();
        // The table of the second, which is the longer one of its two new pieces.
        for (String piece : files.list("pieces")) {
            if (!before.contains(piece) && Sweep.uses(sealed(), second).contains(piece)) {
                if (files.readSmall("pieces/" + piece, 10_000).length > 200) {
                    files.delete("pieces/" + piece);
                    break;
                }
            }
        }
        int pieces = files.list("pieces").size();
        assertThatThrownBy(() -> repository.expire(new ExpiryRule(1, 0)))
                .isInstanceOf(BackupException.class)
                .hasMessageStartingWith("the backup " + second + " is damaged and has to be deleted first: ");
        assertThat(repository.list().backups()).hasSize(3);
        repository.delete(first);
        assertThat(files.list("pieces")).hasSize(pieces);
        repository.delete(second);
        assertThat(new HashSet<>(files.list("pieces"))).isEqualTo(Sweep.uses(sealed(), third));
    }

    private SealedTarget sealed() throws IOException {
        RepositoryHeader header = RepositoryHeader.read(target).orElseThrow();
        return new SealedTarget(target, header.unlock(KEY, target, environment));
    }

    @Test
    void whoIsInterruptedStopsBetweenTwoPieces() throws Exception {
        try (BackupWriter writer = open().write()) {
            Thread.currentThread().interrupt();
            assertThatThrownBy(() -> writer.add("a", 3, new ByteArrayInputStream(new byte[3])))
                    .isInstanceOf(InterruptedIOException.class);
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @Test
    void aDamagedBackupCanBeDeleted() throws Exception {
        BackupRepository repository = open();
        String first = backUp(repository, content).id();
        String second = backUp(repository, content).id();
        files.replace("backups/" + first, new byte[7]);
        files.replace("backups/" + second, new byte[7]);
        repository.delete(first);
        repository.delete(second);
        assertThat(repository.list()).isEqualTo(new BackupListing(List.of(), new TreeMap<>()));
        assertThat(files.list("pieces")).isEmpty();
    }

    @Test
    void aFullDiskFailsTheBackupAndLeavesTheOthersWhole() throws Exception {
        CrashableFileSystem small = new CrashableFileSystem(512, 200_000);
        BackupRepository repository = BackupRepository.open(new DirectoryTarget(small), KEY, OWNER, environment);
        BackupSummary first = backUp(repository, content);
        long free = small.space().usableBytes();
        content.put("large", random(200_000, 5));
        assertThatThrownBy(() -> backUp(repository, content)).hasMessageContaining("no space");
        assertThat(small.space().usableBytes()).isEqualTo(free);
        content.remove("large");
        assertSame(restore(repository, first.id()), content);
        backUp(repository, content);
    }

    @Test
    void aBackupCanBeDeletedFromADiskThatOthersFilledToTheLastByte() throws Exception {
        CrashableFileSystem small = new CrashableFileSystem(512, 200_000);
        BackupRepository repository = BackupRepository.open(new DirectoryTarget(small), KEY, OWNER, environment);
        BackupSummary first = backUp(repository, content);
        try (StorageFile file = small.open("another", OpenMode.CREATE)) {
            file.write(ByteBuffer.allocate((int) small.space().usableBytes()), 0);
        }
        assertThat(small.space().usableBytes()).isZero();
        repository.delete(first.id());
        assertThat(small.list("pieces")).isEmpty();
        assertThat(small.exists("reserve")).isTrue();
    }

    @Test
    void anInterruptedBackupIsContinuedUnlessItsPiecesOrListsAreGone() throws Exception {
        try (BackupWriter writer = open().write()) {
            for (int i = 0; i <= KnownFiles.FILES_PER_LIST; i++) {
                writer.add("f" + i, "m" + i, 10, new ByteArrayInputStream(random(10, i)));
            }
        }
        assertThat(knownFiles()).isEqualTo(KnownFiles.FILES_PER_LIST);
        for (String piece : files.list("pieces")) {
            files.delete("pieces/" + piece);
        }
        assertThat(knownFiles()).isZero();
        files.replace("known/" + files.list("known").getFirst(), new byte[3]);
        backUp(open(), content);
        assertThat(files.list("known")).isEmpty();
    }

    private int knownFiles() throws IOException {
        int known = 0;
        try (BackupWriter writer = open().write()) {
            for (int i = 0; i <= KnownFiles.FILES_PER_LIST; i++) {
                known += writer.addKnown("f" + i, "m" + i, 10) ? 1 : 0;
            }
        }
        return known;
    }

    @Test
    void aBackupThatLacksAnOfferedFileCannotBeFinished() throws Exception {
        BackupRepository repository = open();
        try (BackupWriter writer = repository.write()) {
            assertThat(writer.addKnown("forgotten", "mark", 5)).isFalse();

            assertThatThrownBy(() -> writer.finish(TestEnvironment.point(1)))
                    .hasMessage("the backup would lack the files [forgotten]");
        }
        assertThat(repository.list().backups()).isEmpty();
    }
}

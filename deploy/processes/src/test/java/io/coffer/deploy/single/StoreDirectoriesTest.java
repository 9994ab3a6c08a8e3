package io.coffer.deploy.single;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.coffer.common.id.DiskId;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.time.ClusterClock;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.dataserver.format.DiskIdentity;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.role.KeyChecks;
import io.coffer.metaserver.MetaServer;
import io.coffer.metaserver.MetaServerConfig;
import io.coffer.metaserver.MetaServerIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreDirectoriesTest {
    @TempDir
    private Path temp;

    private StoreDirectories look(String... names) throws StartException {
        return StoreDirectories.at(List.of(names).stream()
                .map(name -> temp.resolve(name).toString())
                .toList());
    }

    /** Two directories as a first start leaves them; the first has the metadata. */
    private StoreDirectory.Identity found(String first, String second) throws Exception {
        StoreDirectories directories = look(first, second);
        StoreDirectory.Identity identity = directories.identity(UUID::randomUUID);
        MetaServer.open(
                        MetaServerConfig.alone(new MetaServerIdentity(identity.cluster(), identity.node())),
                        directories.first().inside(StoreDirectory.META),
                        new ClusterClock(WallClock.SYSTEM),
                        Ticker.SYSTEM)
                .close();
        for (StoreDirectory directory : directories.all()) {
            DiskIdentity disk = new DiskIdentity(identity.cluster(), identity.node(), new DiskId(UUID.randomUUID()), 1);
            directory.inside(StoreDirectory.DISK).replace(DiskIdentity.FILE_NAME, disk.encode());
        }
        directories.founded();
        return identity;
    }

    private List<String> content() throws IOException {
        try (var files = Files.walk(temp)) {
            return files.map(file -> temp.relativize(file) + " " + file.toFile().length() + " "
                            + file.toFile().lastModified())
                    .sorted()
                    .toList();
        }
    }

    @Test
    void lookingAtDirectoriesThatAreNotThereMakesNone() throws Exception {
        assertThat(look("one", "two").isNew()).isTrue();
        assertThat(temp).isEmptyDirectory();
    }

    @Test
    void aStoreIsFoundInAnyOrderOfItsDirectories() throws Exception {
        StoreDirectory.Identity identity = found("one", "two");
        for (StoreDirectories directories :
                List.of(look("one", "two"), look("two", "one"), look("new", "two", "one"))) {
            assertThat(directories.isNew()).isFalse();
            assertThat(directories.first().path()).endsWith("one");
            assertThat(directories.identity(UUID::randomUUID)).isEqualTo(identity);
        }
    }

    /** The first directory was opened, gave the second one up, and then failed. */
    @Test
    void aDirectoryThatWasGivenUpDuringTheStartIsNotUsed() throws Exception {
        foundWithCopy();
        UUID one = UUID.randomUUID();
        UUID two = UUID.randomUUID();
        writeRecord("one", one, 1, one + " " + two);
        writeRecord("two", two, 1, one + " " + two);
        StoreDirectories directories = look("one", "two");
        assertThat(directories.first().path()).endsWith("one");
        writeRecord("one", one, 2, one.toString());
        writeRecord("two", two, 2, one.toString());
        assertThat(directories.passOverFirst()).isFalse();
    }

    /** The second directory hung, so it does not know that the first one went on without it. */
    @Test
    void anOldCopyIsNotUsedBecauseTheIdentityOfTheCurrentOneIsDamaged() throws Exception {
        foundWithCopy();
        UUID one = UUID.randomUUID();
        UUID two = UUID.randomUUID();
        writeRecord("one", one, 1, one + " " + two);
        writeRecord("two", two, 1, one + " " + two);
        flip("one/meta/identity", 20);
        assertThat(look("one", "two").first().path()).endsWith("two");
        writeRecord("one", one, 2, one.toString());
        assertThatThrownBy(() -> look("one", "two"))
                .isInstanceOf(StartException.class)
                .hasMessageContaining("identity file");
    }

    /** Each present directory is given as its name, its generation and the members in its record. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            both of two                              | a 1 ab, b 1 ab           | true
            one of two                               | a 1 ab                   | false
            the one of two that continued alone      | a 2 a                    | true
            two of three                             | a 1 abc, b 1 abc         | true
            one of three                             | c 1 abc                  | false
            those that dropped out one by one        | b 2 ab, c 1 abc          | false
            a member that missed the last record     | a 2 ab, b 1 abc          | true
            a member and one that is being filled    | a 2 ab, c 2 ab           | false
            half of four                             | a 1 abcd, b 1 abcd       | false
            three of five                            | a 1 abcde, b 1 abcde, c 1 abcde | true
            one of two unwritable                    | a 1 ab, b 1 ab unwritable | true
            one of three unwritable                  | a 1 abc, b 1 abc, c 1 abc unwritable | true
            one of three unwritable and one absent   | a 1 abc, b 1 abc unwritable | false
            two of three unwritable                  | a 1 abc, b 1 abc unwritable, c 1 abc unwritable | false
            two of four unwritable                   | a 1 abcd, b 1 abcd, c 1 abcd unwritable, d 1 abcd unwritable | true
            unwritable and dropped one by one        | a 3 a, b 2 ab unwritable, c 1 abc unwritable | true
            unwritable and without the last record   | a 2 ab, b 1 abc unwritable | false
            """)
    void aStartNeedsMoreThanHalfOfTheLastMembers(String name, String records, boolean starts) throws Exception {
        foundWithCopy();
        List<String> present = new ArrayList<>();
        for (String record : records.split(", ", -1)) {
            String[] parts = record.split(" ", -1);
            Files.createDirectories(temp.resolve(parts[0]).resolve("meta"));
            for (String file : List.of("store", "meta/identity")) {
                Files.copy(
                        temp.resolve("one").resolve(file),
                        temp.resolve(parts[0]).resolve(file));
            }
            String members =
                    parts[2].chars().mapToObj(id -> new UUID(0, id).toString()).collect(Collectors.joining(" "));
            writeRecord(parts[0], new UUID(0, parts[0].charAt(0)), Integer.parseInt(parts[1]), members);
            present.add(parts[0]);
            if (record.endsWith("unwritable")) {
                // Permissions would not stop root.
                Files.createDirectories(temp.resolve(parts[0]).resolve("meta/probe.tmp/obstacle"));
            }
        }
        StoreDirectories directories = look(present.toArray(String[]::new));

        assertThat(catchThrowable(() -> directories.requireQuorum(false)) == null)
                .as(name)
                .isEqualTo(starts);
        assertThatCode(() -> directories.requireQuorum(true)).doesNotThrowAnyException();
    }

    @Test
    void noStoreIsFoundedWhileADirectoryHangs() throws Exception {
        String one = temp.resolve("one").toString();
        List<String> paths = List.of(one, temp.resolve("two").toString());
        assertThatThrownBy(() -> StoreDirectories.without(List.of(new AbsentDirectory(one)), paths))
                .isInstanceOf(StartException.class)
                .hasMessageStartingWith(one + " does not answer");
    }

    /** A directory in the place of a file can be listed but not read. */
    @Test
    void aDirectoryThatCannotBeReadIsLeftOutAndIsNeitherReplacedNorTakenForNew() throws Exception {
        foundWithCopy();
        Files.delete(temp.resolve("two/meta/identity"));
        Files.createDirectory(temp.resolve("two/meta/identity"));

        StoreDirectories running = look("two", "one");
        assertThat(running.all()).containsExactly(running.first());
        assertThat(running.first().path()).endsWith("one");

        AbsentDirectory hung = new AbsentDirectory(temp.resolve("two").toString());
        hung.answered();
        assertThat(running.takeBack(hung)).isEmpty();
        assertThatThrownBy(() -> look("two", "new")).hasMessageStartingWith("can't read " + temp.resolve("two"));
    }

    /** The drives of an enclosure go one after the other, and a refusal would outlast their return. */
    @Test
    void aDirectoryIsNotRefusedBecauseTheOneInUseHasFailedToo() throws Exception {
        foundWithCopy();
        StoreDirectories running = look("one");
        AbsentDirectory unmounted =
                AbsentDirectory.failing(temp.resolve("empty").toString());
        Files.delete(temp.resolve("one/meta/identity"));
        Files.createDirectory(temp.resolve("one/meta/identity"));

        assertThat(running.takeBack(unmounted)).isEmpty();
        assertThat(unmounted.answering()).isPresent();
    }

    @Test
    void aDirectoryThatHungIsTakenBackUnlessItHasChangesOfItsOwn() throws Exception {
        foundWithCopy();
        UUID one = UUID.randomUUID();
        UUID two = UUID.randomUUID();
        writeRecord("two", two, 2, two.toString());
        StoreDirectories running = look("two");
        AbsentDirectory hung = new AbsentDirectory(temp.resolve("one").toString());
        assertThat(running.takeBack(hung)).as("it still hangs").isEmpty();

        writeRecord("one", one, 2, one.toString());
        hung.answered();
        assertThat(running.takeBack(hung)).as("each was used without the other").isEmpty();
        assertThat(running.all()).hasSize(1);

        writeRecord("one", one, 1, one + " " + two);
        hung.answered();
        assertThat(running.takeBack(hung)).isPresent();
        assertThat(running.all()).hasSize(2);
    }

    @Test
    void metadataThatAreMountedLateAreReplacedUnlessTheyHaveChangesOfTheirOwn() throws Exception {
        foundWithCopy();
        UUID one = UUID.randomUUID();
        UUID two = UUID.randomUUID();
        writeRecord("two", two, 2, two.toString());
        writeRecord("one", one, 2, one.toString());
        Files.move(temp.resolve("one"), temp.resolve("unmounted"));
        StoreDirectories running = look("one", "two");
        StoreDirectory late = running.all().getFirst();

        Files.move(temp.resolve("unmounted"), temp.resolve("one"));
        assertThatThrownBy(() -> running.requireReplaceable(late)).isInstanceOf(IOException.class);
        writeRecord("one", one, 1, one + " " + two);
        running.requireReplaceable(late);
    }

    @Test
    void aDamagedStoreFileIsNeitherCopiedNorBackedUp() throws Exception {
        foundWithCopy();
        byte[] intact = Files.readAllBytes(temp.resolve("one/store"));
        List<StoreDirectory> both = look("one", "two").all();
        ClusterKey.of(new byte[ClusterKey.BYTES]).save(both.getFirst().inside(StoreDirectory.KEYS));
        StoreKeys keys = StoreKeys.choose(
                new StoreKeys.Start(
                        both.getFirst(), List.of(both.getLast()), FoundKeys.in(both, Optional.empty()), _ -> false, ""),
                Optional.empty(),
                new KeyChecks(List.of()));
        for (int at = 0; at < intact.length; at++) {
            flip("one/store", at);
            assertThat(keys.belongings().get("store")).isEqualTo(intact);
            keys.copyTo(both.getLast());
            assertThat(temp.resolve("two/store")).hasBinaryContent(intact);
            assertThat(temp.resolve("one/store")).hasBinaryContent(intact);
        }
    }

    @Test
    void aDamagedStoreFileDoesNotPreventAStart() throws Exception {
        StoreDirectory.Identity identity = foundWithCopy();
        int version = "coffer-store: ".length();
        for (int at = 0; at < Files.size(temp.resolve("one/store")); at++) {
            flip("one/store", at);
            if (at == version) {
                assertThatThrownBy(() -> look("one", "two")).hasMessageContaining("newer release");
            } else {
                assertThat(look("one", "two").identity(UUID::randomUUID)).isEqualTo(identity);
            }
            flip("one/store", at);
        }
    }

    private StoreDirectory.Identity foundWithCopy() throws Exception {
        StoreDirectory.Identity identity = found("one", "two");
        Files.createDirectories(temp.resolve("one/keys"));
        Files.createDirectories(temp.resolve("two/meta"));
        for (String file : List.of("store", "meta/identity")) {
            Files.copy(temp.resolve("one").resolve(file), temp.resolve("two").resolve(file));
        }
        return identity;
    }

    private void flip(String file, int at) throws IOException {
        byte[] content = Files.readAllBytes(temp.resolve(file));
        content[at] ^= 2;
        Files.write(temp.resolve(file), content);
    }

    private void writeRecord(String directory, UUID id, int generation, String members) throws IOException {
        Files.writeString(
                temp.resolve(directory).resolve("meta/copies"),
                "coffer-copies: 1\ndirectory: " + id + "\ngeneration: " + generation + "\nmembers: " + members + "\n");
    }

    @Test
    void chunksWithoutMetadataAreNoNewStore() throws Exception {
        found("one", "two");
        List<String> before = content();
        assertThatThrownBy(() -> look("two", "new"))
                .isInstanceOf(StartException.class)
                .hasMessageContaining("metadata of this store are gone");
        assertThat(content()).isEqualTo(before);
    }

    @Test
    void aPlaceWhereTheMetadataAreNotMountedIsNoNewStore() throws Exception {
        found("one", "two");
        Files.move(temp.resolve("one/meta"), temp.resolve("elsewhere"));
        Files.createDirectory(temp.resolve("one/meta"));
        assertThatThrownBy(() -> look("one", "two"))
                .isInstanceOf(StartException.class)
                .hasMessageContaining("metadata of this store are gone");
    }

    @Test
    void emptyPlacesForDisksAreANewStore() throws Exception {
        Files.createDirectories(temp.resolve("one/meta/lost+found"));
        Files.createDirectories(temp.resolve("one/disk/lost+found"));
        assertThat(look("one").isNew()).isTrue();
    }

    @Test
    void directoriesOfTwoStoresAreRefused() throws Exception {
        found("one", "two");
        found("three", "four");
        for (String other : List.of("three", "four")) {
            assertThatThrownBy(() -> look("one", other))
                    .isInstanceOf(StartException.class)
                    .hasMessageContaining("one store");
        }
    }

    @Test
    void metadataWithoutAnIdentityAreRefused() throws Exception {
        found("one", "two");
        Files.delete(temp.resolve("one/store"));
        assertThatThrownBy(() -> look("one", "two"))
                .isInstanceOf(StartException.class)
                .hasMessageContaining("damaged");
    }

    @Test
    void whatAnInterruptedFoundingLeftIsTakenAway() throws Exception {
        StoreDirectories directories = look("one", "two");
        StoreDirectory.Identity interrupted = directories.identity(UUID::randomUUID);
        RealFileSystem.at(temp).createDirectories("one/meta/raft");
        StoreDirectories again = look("two", "one");
        assertThat(again.isNew()).isTrue();
        assertThat(again.identity(UUID::randomUUID)).isNotEqualTo(interrupted);
        assertThat(temp.resolve("one/meta")).isEmptyDirectory();
        assertThat(temp.resolve("one/store")).doesNotExist();
    }

    @Test
    void aFailedStartLeavesNothingOfTheStoreThatItFounded() throws Exception {
        StoreDirectories directories = look("one", "two");
        directories.identity(UUID::randomUUID);
        directories.undoFounding();
        assertThat(temp.resolve("one")).isEmptyDirectory();
        assertThat(temp.resolve("two")).isEmptyDirectory();
    }

    @Test
    void aFailedStartOfAnOldStoreTakesNothingAway() throws Exception {
        found("one", "two");
        List<String> before = content();
        look("one", "two").undoFounding();
        assertThat(content()).isEqualTo(before);
    }

    @Test
    void aFoundingThatEndedInTheFirstDirectoryEndsInAll() throws Exception {
        StoreDirectory.Identity identity = found("one", "two");
        Files.createFile(temp.resolve("two/founding"));
        assertThat(look("two", "one").identity(UUID::randomUUID)).isEqualTo(identity);
        assertThat(temp.resolve("two/disk/identity")).exists();
        assertThat(temp.resolve("two/founding")).doesNotExist();
    }
}

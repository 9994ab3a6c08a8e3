package io.coffer.metaserver.consensus;

import static io.coffer.metaserver.consensus.Groups.CLUSTER;
import static io.coffer.metaserver.consensus.Groups.DATA;
import static io.coffer.metaserver.consensus.Groups.PATIENCE;
import static io.coffer.metaserver.consensus.Groups.SELF;
import static io.coffer.metaserver.consensus.Groups.SETTINGS;
import static io.coffer.metaserver.consensus.Groups.get;
import static io.coffer.metaserver.consensus.Groups.leading;
import static io.coffer.metaserver.consensus.Groups.propose;
import static io.coffer.metaserver.consensus.Groups.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.id.GroupId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.io.fault.Attempt;
import io.coffer.common.io.fault.Fault;
import io.coffer.common.io.fault.FaultyFileSystem;
import io.coffer.common.suite.Suite;
import io.coffer.metaserver.command.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A copy that lacks something is never taken for one that has everything. */
@Tag(Suite.CLUSTER)
final class StaleCopyTest {
    /** The time in which a wrong copy gets its chance to appear. Its end fails no test. */
    private static final Duration MOMENT = Duration.ofSeconds(2);

    @TempDir
    private Path temp;

    /** The records say that both directories are complete, and an earlier release, which keeps none, has written to one of them since. */
    @Test
    void aGroupThatFellBehindUnderAnEarlierReleaseIsCopiedAgain() throws Exception {
        found("a", "b");
        try (RaftNode earlier = Groups.alone(temp.resolve("a"))) {
            ConsensusGroup group = leading(earlier, DATA);
            for (int i = 0; i < 12; i++) {
                List<CompletableFuture<List<Outcome>>> puts = new ArrayList<>();
                for (int j = 0; j < 100; j++) {
                    puts.add(propose(group, "key-" + i + "-" + j, "one"));
                }
                for (CompletableFuture<List<Outcome>> put : puts) {
                    put.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
                }
            }
        }
        CopySet copies = open(directory("a"), directory("b"));
        // A large state takes long to open, and the other group's copy is in step long before.
        ReplicatedState.Opener slow = (group, path) -> {
            if (group.equals(DATA)) {
                awaitCopyForAMoment(copies);
            }
            return TextState.open(group, path);
        };
        try (copies;
                RaftNode node = start(copies, slow)) {
            awaitCopy(copies);
            put(leading(node, DATA), "late", "two");
        }
        try (CopySet alone = open(directory("b"));
                RaftNode node = start(alone, TextState::open)) {
            assertThat(get(leading(node, DATA), "key-11-99")).isEqualTo("one");
            assertThat(get(leading(node, DATA), "late")).isEqualTo("two");
        }
    }

    /** Puts that were under way when the process was killed got to the copy alone; an earlier release has used the other directory since. */
    @Test
    void whatWasNeverAcknowledgedIsWorthLessThanWhatWasWrittenLater() throws Exception {
        found("a", "b");
        appendUnacknowledged(directory("b"), "stale", 5);
        try (RaftNode earlier = Groups.alone(temp.resolve("a"))) {
            put(leading(earlier, DATA), "key", "new");
        }
        try (CopySet copies = open(directory("a"), directory("b"));
                RaftNode node = start(copies, TextState::open)) {
            assertThat(get(leading(node, DATA), "key")).isEqualTo("new");
            awaitCopy(copies);
        }
        try (CopySet alone = open(directory("b"));
                RaftNode node = start(alone, TextState::open)) {
            assertThat(get(leading(node, DATA), "key")).isEqualTo("new");
        }
    }

    /** The same, where the directory that was used later is chosen for the sake of its other group. */
    @Test
    @Tag(Suite.CI)
    void whatWasNeverAcknowledgedIsNotAddedToWhatWasWrittenLater() throws Exception {
        found("a", "b");
        appendUnacknowledged(directory("b"), "stale", 5);
        try (RaftNode earlier = Groups.alone(temp.resolve("a"))) {
            put(leading(earlier, DATA), "key", "new");
            for (int i = 0; i < 10; i++) {
                put(leading(earlier, GroupId.SYSTEM), "other", "new");
            }
        }
        try (CopySet copies = open(directory("a"), directory("b"));
                RaftNode node = start(copies, TextState::open)) {
            assertThat(get(leading(node, DATA), "key")).isEqualTo("new");
            awaitCopy(copies);
        }
    }

    /** No entry follows the checkpoint, so the refilled copy has an empty log. The second round damages that copy. */
    @ParameterizedTest
    @ValueSource(strings = {StoredGroups.TERM_AND_VOTE, StoredGroups.MEMBERS})
    void aRefillWithoutEntriesReplacesDamagedVotes(String file) throws Exception {
        found("a", "b");
        try (CopySet copies = open(directory("a"), directory("b"));
                RaftNode node = start(copies, TextState::open)) {
            ConsensusGroup group = leading(node, DATA);
            put(group, "key", "new");
            node.checkpointAll();
            String copy =
                    Path.of(copies.status().getLast().path()).getFileName().toString();
            for (int round = 0; round < 2; round++) {
                damage(copy, file);
                group.scrubCopies(ScrubPace.UNLIMITED);
                awaitCopy(copies);
                assertThat(votes(copy, file))
                        .as("round %d", round)
                        .hasSameBinaryContentAs(votes(copy.equals("a") ? "b" : "a", file));
            }
        }
        for (String name : List.of("a", "b")) {
            try (CopySet alone = open(directory(name));
                    RaftNode node = start(alone, TextState::open)) {
                assertThat(get(leading(node, DATA), "key")).isEqualTo("new");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {StoredGroups.TERM_AND_VOTE, StoredGroups.MEMBERS})
    void damagedVotesAreNotCopied(String file) throws Exception {
        try (CopySet copies = open(directory("a"));
                RaftNode node = start(copies, TextState::open)) {
            ConsensusGroup group = leading(node, DATA);
            put(group, "key", "new");
            damage("a", file);
            copies.keepIn(directory("b"), claimed -> {});
            await().atMost(PATIENCE)
                    .until(() -> !copies.status().getLast().problem().isEmpty());
            assertThat(copies.status().getLast().problem()).contains(file + " is damaged");
            assertThat(group.damage()).isPresent();
            assertThat(votes("b", file)).doesNotExist();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {StoredGroups.TERM_AND_VOTE, StoredGroups.MEMBERS})
    void aCopyThatIsAheadHandsOnItsEntriesButNotItsDamagedVotes(String file) throws Exception {
        found("a", "b");
        appendUnacknowledged(directory("b"), "ahead", 1);
        damage("b", file);
        new CopyResumption(groupIn("a"), groupIn("b"), Peer.idOf(SELF), SETTINGS)
                .open(-1)
                .close();
        assertThat(Files.readAllBytes(votes("a", file))).isNotEqualTo(Files.readAllBytes(votes("b", file)));
        assertThat(StoredGroups.lastEntry(groupIn("a"))).isEqualTo(StoredGroups.lastEntry(groupIn("b")));
    }

    private FileSystem groupIn(String name) {
        return directory(name).subdirectory(RaftNode.DIRECTORY + "/" + GroupNames.nameOf(CLUSTER, DATA));
    }

    private Path votes(String name, String file) {
        return Path.of(GroupCopier.logOf(groupIn(name)).realPath(file).orElseThrow());
    }

    private void damage(String name, String file) throws IOException {
        Files.writeString(votes(name, file), "rot");
    }

    /** As if the disk of the copy had been ahead when the process was killed. */
    private static void appendUnacknowledged(FileSystem copy, String etag, int count) throws IOException {
        FileSystem log = copy.subdirectory(RaftNode.DIRECTORY + "/" + GroupNames.nameOf(CLUSTER, DATA) + "/"
                + RaftStorageDirectory.CURRENT_DIR_NAME);
        try (LogCopy tail = LogCopy.open(log, SETTINGS)) {
            LogEntryProto last = Objects.requireNonNull(tail.last());
            for (int i = 0; i < count; i++) {
                tail.append(last.toBuilder()
                        .setIndex(tail.next())
                        .setStateMachineLogEntry(last.getStateMachineLogEntry().toBuilder()
                                .setLogData(ByteString.copyFrom(Groups.batch("key", etag))))
                        .build());
            }
            tail.sync();
        }
    }

    /** Where the disk in use has no room for the record of a new copy, that isn't one. */
    @Test
    void aCopyThatCantBeNotedIsNone() throws Exception {
        FaultyFileSystem live = new FaultyFileSystem(RealFileSystem.at(temp.resolve("a")));
        try (CopySet copies = open(live);
                RaftNode node = start(copies, TextState::open)) {
            put(leading(node, DATA), "early", "one");
            copies.keepIn(
                    directory("b"),
                    claimed -> live.inject(
                            attempt -> attempt.path().startsWith(CopyRecord.FILE)
                                    && attempt.operation().changing(),
                            new Fault.NoSpace()));
            awaitCopyForAMoment(copies);
            assertThat(copies.status()).extracting(CopySet.Status::role).doesNotContain(CopySet.Role.COPY);
            // Nor does any directory know of a later generation than the one that has everything.
            copies.keepIn(directory("c"), claimed -> {});
            CopyChoice choice = CopyChoice.among(List.of(directory("a"), directory("b"), directory("c")), CLUSTER);
            assertThat(choice.complete()).hasSize(1);
            live.clear();
            awaitCopy(copies);
        }
        try (CopySet alone = open(directory("b"));
                RaftNode node = start(alone, TextState::open)) {
            assertThat(get(leading(node, DATA), "early")).isEqualTo("one");
        }
    }

    /** A full disk has room for nothing new, and still has what it was told before. */
    @Test
    void aCopyOnAFullDiskIsKnownToBeOld() throws Exception {
        FaultyFileSystem copy = new FaultyFileSystem(directory("b"));
        try (CopySet copies = open(directory("a"));
                RaftNode node = start(copies, TextState::open)) {
            copies.keepIn(copy, claimed -> {});
            awaitCopy(copies);
            copy.inject(
                    attempt -> attempt.is(Attempt.Operation.WRITE)
                            && !attempt.path().equals(CopyRecord.FILE),
                    new Fault.NoSpace());
            put(leading(node, DATA), "late", "one");
            assertThat(hasCopy(copies)).isFalse();
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThatThrownBy(() -> CopyChoice.among(List.of(directory("b")), CLUSTER))
                            .hasMessageContaining("old copy"));
        }
    }

    /** Damage to the records after "a" was used without "b". */
    private enum RecordDamage {
        CURRENT_UNREADABLE("a", "generation", "gdneration"),
        CURRENT_LOWERED("a", "generation: \\d+", "generation: 0"),
        OLD_RAISED("b", "generation: ", "generation: 9"),
        CURRENT_MISSING("a", "(?s).*", "");

        private final String directory;
        private final String pattern;
        private final String replacement;

        RecordDamage(String directory, String pattern, String replacement) {
            this.directory = directory;
            this.pattern = pattern;
            this.replacement = replacement;
        }

        void apply(Path root) throws IOException {
            Path file = root.resolve(directory).resolve(CopyRecord.FILE);
            String text = Files.readString(file).replaceFirst(pattern, replacement);
            Files.delete(file);
            if (!text.isEmpty()) {
                Files.writeString(file, text);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aDamagedRecordLetsNoOldCopyReplaceTheCurrentOne(RecordDamage damage) throws Exception {
        found("a", "b");
        putAlone("a", "late");
        damage.apply(temp);
        CopyChoice choice = CopyChoice.among(List.of(directory("b"), directory("a")), CLUSTER);
        assertThat(choice.without(choice.complete().subList(0, 1)))
                .as("a replacement for the current one")
                .isEmpty();
        try (CopySet copies = CopySet.open(choice, SETTINGS);
                RaftNode node = start(copies, TextState::open)) {
            assertThat(get(leading(node, DATA), "late")).isEqualTo("one");
            copies.keepIn(directory("b"), claimed -> {});
            awaitCopy(copies);
        }
        try (CopySet alone = open(directory("b"));
                RaftNode node = start(alone, TextState::open)) {
            assertThat(get(leading(node, DATA), "late")).isEqualTo("one");
        }
    }

    @Test
    void aDamagedRecordDoesNotHideThatTwoLogsDiffer() throws Exception {
        found("a", "b");
        appendUnacknowledged(directory("b"), "stale", 20);
        putAlone("a", "late");
        RecordDamage.CURRENT_UNREADABLE.apply(temp);
        assertThatThrownBy(() -> open(directory("a"), directory("b"))).hasMessageContaining("differ from those in");
    }

    @Test
    void aStoreWithoutAnIntactRecordStartsAsItsRefusalAdvises() throws Exception {
        found("a", "b");
        putAlone("a", "late");
        RecordDamage.CURRENT_LOWERED.apply(temp);
        RecordDamage.OLD_RAISED.apply(temp);
        assertThatThrownBy(() -> open(directory("a"), directory("b")))
                .hasMessageContainingAll("copies is damaged", "delete the file 'copies' in each");
        Files.delete(temp.resolve("a").resolve(CopyRecord.FILE));
        Files.delete(temp.resolve("b").resolve(CopyRecord.FILE));
        try (CopySet copies = open(directory("b"), directory("a"));
                RaftNode node = start(copies, TextState::open)) {
            assertThat(get(leading(node, DATA), "late")).isEqualTo("one");
        }
    }

    @Test
    void anOldCopyIsKeptWhileItsSourceIsDamaged() throws Exception {
        try (CopySet copies = open(directory("a"));
                RaftNode node = start(copies, TextState.withTables(1))) {
            copies.keepIn(directory("b"), claimed -> {});
            awaitCopy(copies);
            put(leading(node, DATA), "early", "one");
        }
        try (CopySet copies = open(directory("a"));
                RaftNode node = start(copies, TextState::open)) {
            put(leading(node, DATA), "late", "one");
            node.checkpointAll();
        }
        Path table = temp.resolve("a/raft/" + GroupNames.nameOf(CLUSTER, DATA) + "/store/" + TextState.TABLE + 0);
        byte[] content = Files.readAllBytes(table);
        content[0] ^= 1;
        Files.write(table, content);
        try (CopySet copies = open(directory("a"), directory("b"));
                RaftNode node = start(copies, TextState::open)) {
            await().atMost(PATIENCE)
                    .until(() -> copies.status().getLast().problem().contains("is damaged"));
            assertThat(leading(node, DATA).damage()).isPresent();
        }
        Files.delete(temp.resolve("b").resolve(CopyRecord.FILE));
        try (CopySet alone = open(directory("b"));
                RaftNode node = start(alone, TextState::open)) {
            assertThat(get(leading(node, DATA), "early")).isEqualTo("one");
        }
    }

    private void putAlone(String name, String key) throws Exception {
        try (CopySet copies = open(directory(name));
                RaftNode node = start(copies, TextState::open)) {
            put(leading(node, DATA), key, "one");
        }
    }

    private FileSystem directory(String name) {
        return RealFileSystem.at(temp.resolve(name));
    }

    /** Makes a store that has everything in two directories. */
    private void found(String live, String copy) throws Exception {
        try (CopySet copies = open(directory(live));
                RaftNode node = start(copies, TextState::open)) {
            copies.keepIn(directory(copy), claimed -> {});
            put(leading(node, DATA), "early", "one");
            awaitCopy(copies);
        }
        assertThat(Files.exists(temp.resolve(copy))).isTrue();
    }

    private static CopySet open(FileSystem... directories) throws IOException {
        return CopySet.open(CopyChoice.among(List.of(directories), CLUSTER), SETTINGS);
    }

    private static RaftNode start(CopySet copies, ReplicatedState.Opener opener) throws IOException {
        return RaftNode.start(
                copies,
                CLUSTER,
                SELF,
                SETTINGS,
                opener,
                List.of(GroupSpec.alone(GroupId.SYSTEM, SELF), GroupSpec.alone(DATA, SELF)));
    }

    private static boolean hasCopy(CopySet copies) {
        return copies.status().stream().anyMatch(status -> status.role() == CopySet.Role.COPY);
    }

    private static void awaitCopy(CopySet copies) {
        await().atMost(PATIENCE)
                .until(() -> hasCopy(copies)
                        && copies.status().stream().noneMatch(status -> status.role() == CopySet.Role.BEHIND));
    }

    private static void awaitCopyForAMoment(CopySet copies) {
        try {
            await().atMost(MOMENT).until(() -> hasCopy(copies));
        } catch (ConditionTimeoutException e) {
            // There is none, as it should be.
        }
    }
}

package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.encryption.RenewSeals;
import io.coffer.common.metadata.object.ClientToken;
import io.coffer.common.metadata.object.ComposeSource;
import io.coffer.common.metadata.object.ObjectCondition;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.common.metadata.object.TransferCommand;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.split.RenameUse;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.common.suite.Suite;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.kms.BuiltInKey;
import io.coffer.metaserver.memory.Interceptor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Renames and compositions between the partitions of a bucket that is cut at "m". */
final class TransfersTest extends SplitFixture {
    private static final ClientToken TOKEN = new ClientToken(1, 2, ByteBuffer.wrap(new byte[] {3}));

    private Bucket bucket;

    @BeforeEach
    void cutBucket() {
        bucket = unversioned();
        split(bucket, "m");
    }

    private Rename withToken(ClientToken token) {
        return new Rename(bucket, "a", null, ObjectCondition.NONE, "z", ObjectCondition.NONE, token);
    }

    private WriteEncryption storeKey() throws RequestException {
        return encryption.ofReplica(bucket, Encryption.STORE_KEY, true, null);
    }

    private List<String> listed() throws RequestException {
        return objects.versions().list(bucket, "", "", 0, 9).stream()
                .map(ObjectVersion::key)
                .toList();
    }

    /** Does something else before the first call that commits bytes, or before the first of another kind. */
    private void before(Predicate<Object> message, Callable<?> action) {
        group.intercept(Interceptor.before(_ -> assertThatCode(action::call).doesNotThrowAnyException())
                .times(1)
                .when(call -> message.test(call.message())));
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 10, 5000, 700_000})
    void aRenameKeepsAllThatIsKnownOfAnObject(int length) throws Exception {
        for (WriteEncryption chosen : List.of(plain, customers, storeKey())) {
            if (Encryption.STORE_KEY.equals(chosen.encryption())) {
                useStoreKey();
            }
            if (length < 0) {
                writeInParts(bucket, "a", chosen);
            } else {
                write(bucket, "a", length, chosen);
            }
            String before = describe(bucket, "a");
            rename(renaming(bucket, "a", "z"));
            assertThat(describe(bucket, "z")).isEqualTo(before);
            assertThat(listed()).containsExactly("z");
            assertThat(uploads(bucket, 9)).isEmpty();
        }
    }

    @Test
    void compressedAndJoinedBytesMoveUnderTheirEncryption() throws Exception {
        useStoreKey();
        WriteEncryption chosen = storeKey();
        byte[] text = text(400_000);
        try (StoredBody stored = writer.write(bucket, "b", body(text, 70_001), _ -> {}, chosen.sealer(), true)) {
            new BodyIngest(
                            metadata,
                            objects.lookup(),
                            writer,
                            tiers.classes(),
                            objects.locks(),
                            new HashedNames(null, null, null, null))
                    .commitObject(object(bucket, "b", chosen), stored, "e", text.length, null);
        }
        write(bucket, "c", 10, chosen);
        join(bucket, "a", chosen, "c", "b", "c");
        String joined = describe(bucket, "a");

        join(bucket, "y", chosen, "c", "b", "c");
        rename(renaming(bucket, "a", "z"));
        assertThat(List.of(describe(bucket, "y"), describe(bucket, "z"))).containsOnly(joined);
    }

    @Tag(Suite.STORAGE)
    @Test
    void anEncryptedObjectMovesWithMoreRunsThanAPartCanHave() throws Exception {
        write(bucket, "b", 10, customers);
        write(bucket, "c", 700_000, customers);
        join(bucket, "d", customers, Collections.nCopies(999, "b").toArray(String[]::new));
        join(bucket, "a", customers, Collections.nCopies(10, "d").toArray(String[]::new));
        for (int i = 0; i < 10; i++) {
            join(bucket, "a", customers, "a", "c");
        }
        String before = describe(bucket, "a");

        rename(renaming(bucket, "a", "z"));

        assertThat(describe(bucket, "z")).isEqualTo(before);
    }

    @Test
    void conditionsAreCheckedBeforeBytesMoveAndAgainAtTheCommit() throws Exception {
        ObjectCondition missing = new ObjectCondition(List.of(), List.of("*"), -1, -1);
        Rename once = new Rename(bucket, "a", null, ObjectCondition.NONE, "z", missing, null);
        assertThat(outcome(() -> rename(once))).isEqualTo(RequestError.NO_SUCH_KEY);
        writeInParts(bucket, "a", plain);
        group.forgetCalls();
        assertThat(outcome(() -> rename(new Rename(bucket, "a", null, missing, "z", ObjectCondition.NONE, null))))
                .isEqualTo(RequestError.PRECONDITION_FAILED);
        assertThat(outcome(() -> join(
                        object(bucket, "z", plain), List.of(new ComposeSource("a", VersionSelector.LATEST, "other")))))
                .isEqualTo(RequestError.PRECONDITION_FAILED);
        assertThat(outcome(() -> join(bucket, "z", customers, "a"))).isEqualTo(RequestError.INVALID_REQUEST);
        assertThat(group.calls(ObjectQuery.ReadRuns.class)).isEmpty();

        before(UploadCommand.PutPart.class::isInstance, () -> write(bucket, "z", 1, plain));
        assertThat(outcome(() -> rename(once))).isEqualTo(RequestError.PRECONDITION_FAILED);
        assertThat(listed()).containsExactly("a", "z");
        assertThat(uploads(bucket, 9)).isEmpty();
    }

    @Test
    void aSourceThatIsReplacedWhileItsBytesMoveIsRenamedAsItIsThen() throws Exception {
        writeInParts(bucket, "a", plain);
        before(UploadCommand.PutPart.class::isInstance, () -> write(bucket, "a", 7, plain));
        rename(renaming(bucket, "a", "z"));
        assertThat(listed()).containsExactly("z");
        assertThat(source(bucket, "z").version().size()).isEqualTo(7);
    }

    @Test
    void aSourceThatIsReplacedAfterTheCommitStays() throws Exception {
        write(bucket, "a", 5000, plain);
        before(TransferCommand.FinishRename.class::isInstance, () -> write(bucket, "a", 7, plain));
        rename(withToken(TOKEN));
        rename(withToken(TOKEN));
        assertThat(source(bucket, "a").version().size()).isEqualTo(7);
        assertThat(source(bucket, "z").version().size()).isEqualTo(5000);
    }

    /** The rival starts just before a step of the first rename, which continues once the rival has ended or was held back. */
    @ParameterizedTest
    @CsvSource({"false, y", "false, z", "false, b", "true, y", "true, z", "true, b"})
    void onlyOneOfTwoRenamesWins(boolean betweenTheSteps, String rivalsKey) throws Exception {
        write(bucket, "a", 5000, plain);
        CountDownLatch heldBackOrEnded = new CountDownLatch(1);
        FutureTask<Object> rival = new FutureTask<>(() -> {
            try {
                return outcome(() -> rename(renaming(bucket, "a", rivalsKey)));
            } finally {
                heldBackOrEnded.countDown();
            }
        });
        Interceptor starting = Interceptor.before(_ -> {
            Thread.ofPlatform().start(rival);
            await().pollDelay(Duration.ZERO).until(() -> heldBackOrEnded.getCount() == 0);
        });
        Interceptor watching = (_, proceed) -> proceed.get().whenComplete((_, failure) -> {
            if (String.valueOf(failure).contains(Refusal.SPLITTING.name())) {
                heldBackOrEnded.countDown();
            }
        });
        group.intercept(starting.times(1)
                .when(call -> betweenTheSteps
                        ? call.message() instanceof TransferCommand.FinishRename
                        : call.message() instanceof TransferCommand.ReceiveRename c && c.payload() != null)
                .andThen(watching));

        rename(renaming(bucket, "a", "z"));

        assertThat(rival.get()).isEqualTo(RequestError.NO_SUCH_KEY);
        assertThat(listed()).containsExactly("z");
    }

    @ParameterizedTest
    @CsvSource({"false, y", "false, z", "false, b", "true, y", "true, z", "true, b"})
    void aStalledRenameFailsIfAnotherHasWon(boolean betweenTheSteps, String rivalsKey) throws Exception {
        write(bucket, "a", 5000, plain);
        before(
                message -> betweenTheSteps
                        ? message instanceof TransferCommand.FinishRename
                        : message instanceof TransferCommand.ReceiveRename c && c.payload() != null,
                () -> {
                    ahead = Duration.ofSeconds(31);
                    return rename(renaming(bucket, "a", rivalsKey));
                });

        assertThat(outcome(() -> rename(withToken(TOKEN)))).isEqualTo(RequestError.OPERATION_ABORTED);

        assertThat(outcome(() -> rename(withToken(TOKEN)))).isEqualTo(RequestError.OPERATION_ABORTED);
        assertThat(listed()).containsOnly(rivalsKey, "z");
    }

    @Test
    void aStalledRenameWithoutARivalSucceedsAndCanBeRepeated() throws Exception {
        write(bucket, "a", 5000, plain);
        before(TransferCommand.FinishRename.class::isInstance, () -> ahead = Duration.ofSeconds(31));

        assertThat(rename(withToken(TOKEN))).isEqualTo(rename(withToken(TOKEN)));
        assertThat(listed()).containsExactly("z");
    }

    @Test
    void aStalledRenameLeavesTheSourceToARivalThatHasReservedIt() throws Exception {
        write(bucket, "a", 5000, plain);
        Rename rival = new Rename(
                bucket,
                "a",
                null,
                ObjectCondition.NONE,
                "y",
                ObjectCondition.NONE,
                new ClientToken(4, 5, TOKEN.fingerprint()));
        group.intercept(Interceptor.failing(new IOException("crash"))
                .when(call -> call.message() instanceof TransferCommand.FinishRename));
        assertThatThrownBy(() -> rename(withToken(TOKEN))).hasRootCauseMessage("crash");
        ahead = Duration.ofSeconds(31);
        assertThatThrownBy(() -> rename(rival)).hasRootCauseMessage("crash");
        group.intercept(Interceptor.NONE);

        assertThat(outcome(() -> rename(withToken(TOKEN)))).isEqualTo(RequestError.SERVICE_UNAVAILABLE);
        rename(rival);

        assertThat(outcome(() -> rename(withToken(TOKEN)))).isEqualTo(RequestError.OPERATION_ABORTED);
    }

    @Test
    void aReplacedSourceCanBeRenamedWhileTheFirstRenameFinishes() throws Exception {
        write(bucket, "a", 5000, plain);
        before(TransferCommand.FinishRename.class::isInstance, () -> {
            for (String key : List.of("b", "y")) {
                write(bucket, "a", 7, plain);
                rename(renaming(bucket, "a", key));
            }
            return null;
        });

        rename(renaming(bucket, "a", "z"));

        assertThat(listed()).containsExactly("b", "y", "z");
    }

    @Test
    void aRenameThatIsRefusedOrGivenUpLeavesItsSourceToOthers() throws Exception {
        write(bucket, "a", 5000, plain);
        ObjectCondition missing = new ObjectCondition(List.of(), List.of("*"), -1, -1);
        before(TransferCommand.ReserveSource.class::isInstance, () -> write(bucket, "z", 1, plain));
        assertThat(outcome(() -> rename(new Rename(bucket, "a", null, ObjectCondition.NONE, "z", missing, null))))
                .isEqualTo(RequestError.PRECONDITION_FAILED);
        rename(renaming(bucket, "a", "b"));

        group.intercept(Interceptor.failing(new IOException("crash"))
                .when(call -> call.message() instanceof TransferCommand.ReceiveRename c && c.payload() != null));
        assertThatThrownBy(() -> rename(renaming(bucket, "b", "y"))).hasRootCauseMessage("crash");
        ahead = Duration.ofSeconds(31);
        rename(renaming(bucket, "b", "c"));

        assertThat(listed()).containsExactly("c", "z");
    }

    @Test
    void aRenameBetweenPartitionsIsRecordedInBoth() throws Exception {
        write(bucket, "a", 1, plain);
        rename(renaming(bucket, "a", "z"));

        assertThat(group.bucket(bucket.name()).partitions())
                .extracting(
                        partition -> group.partition(partition).orElseThrow().renames())
                .containsExactly(RenameUse.SEEN, RenameUse.SEEN);
    }

    @Test
    void aRenameWaitsForNoBackup() throws Exception {
        write(bucket, "a", 1, plain);
        group.forgetCalls();

        rename(renaming(bucket, "a", "z"));

        assertThat(group.calls(ClusterQuery.GetDocument.class))
                .extracting(ClusterQuery.GetDocument::name)
                .doesNotContain(ValueNames.RENAME_HOLD);
    }

    @Test
    void aCrashAtAnyCallLosesNothingAndTheTokenFinishesTheRename() throws Exception {
        for (int calls = 0; ; calls++) {
            cutBucket();
            writeInParts(bucket, "a", plain);
            String before = describe(bucket, "a");
            Rename rename = withToken(new ClientToken(1, calls, TOKEN.fingerprint()));
            AtomicInteger left = new AtomicInteger(calls);
            group.intercept(Interceptor.failing(new IOException("crash")).when(_ -> left.getAndDecrement() <= 0));
            Throwable crash = catchThrowable(() -> rename(rename));
            group.intercept(Interceptor.NONE);

            assertThat(listed()).isNotEmpty();
            for (String key : listed()) {
                assertThat(describe(bucket, key)).isEqualTo(before);
            }
            assertThat(rename(rename)).isEqualTo(rename(rename));
            assertThat(listed()).containsExactly("z");
            if (crash == null) {
                return;
            }
        }
    }

    @Test
    void aTokenFromBeforeASplitStillAnswers() throws Exception {
        bucket = unversioned();
        write(bucket, "a", 1, plain);
        PutReply first = rename(withToken(TOKEN));
        write(bucket, "a", 2, plain);
        split(bucket, "m");

        assertThat(rename(withToken(TOKEN))).isEqualTo(first);
        assertThat(listed()).containsExactly("a", "z");
        assertThat(outcome(() -> rename(withToken(new ClientToken(1, 2, ByteBuffer.allocate(1))))))
                .isEqualTo(RequestError.IDEMPOTENCY_PARAMETER_MISMATCH);
    }

    @Test
    void aFullQuotaRefusesOnlyRenamesThatKeepTheirSource() throws Exception {
        writeInParts(bucket, "a", plain);
        write(bucket, "b", 2000, plain);
        bucket = limit(bucket, 12_000, 2);
        rename(renaming(bucket, "a", "y"));
        rename(renaming(bucket, "b", "z"));
        assertThat(metadata.allowances().uses(bucket).getFirst().used()).isEqualTo(new Quantity(12_000, 2, 2));
        assertThat(outcome(() -> write(bucket, "c", 1, plain))).isEqualTo(RequestError.QUOTA_EXCEEDED);
        assertThat(outcome(() -> join(bucket, "c", plain, "z"))).isEqualTo(RequestError.QUOTA_EXCEEDED);

        buckets.set(bucket, new BucketSetting.Versions(Versioning.ENABLED));
        assertThat(outcome(() -> rename(renaming(bucket, "z", "b")))).isEqualTo(RequestError.QUOTA_EXCEEDED);
    }

    @Test
    void aCompositionOntoItsOwnSourceSharesThatAndLosesNoConcurrentWrite() throws Exception {
        write(bucket, "a", 3000, plain);
        write(bucket, "z", 5000, plain);
        before(
                message -> message instanceof TransferCommand.ReceiveCompose c && c.payload() != null,
                () -> appendTo(bucket, "z", 1));
        join(bucket, "z", plain, "z", "a");
        assertThat(source(bucket, "z").version().size()).isEqualTo(8001);
        assertThat(group.calls(UploadCommand.PutPart.class))
                .filteredOn(part -> part.number() == 1)
                .isNotEmpty()
                .allMatch(part -> part.payload() instanceof Payload.Shared);
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 5000})
    void dataKeysAreRewrappedForAGroupThatARewrapHasPassed(int length) throws Exception {
        write(bucket, "a", length, storeKey());
        String before = describe(bucket, "a");
        UUID key = keyStore.builtIn(BuiltInKey.STORE).id();
        keyStore.rotate(key);
        group.execute(group.bucket(bucket.name()).partitions().getLast().group(), new RenewSeals(key, 2, List.of()));

        rename(renaming(bucket, "a", "z"));
        assertThat(describe(bucket, "z")).isEqualTo(before);
    }
}

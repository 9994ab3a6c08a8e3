package io.coffer.gateway.store.kms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.RequestId;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.encryption.KeyStoreCodec;
import io.coffer.common.metadata.encryption.KeyUsers;
import io.coffer.common.metadata.encryption.MasterKey;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.suite.Suite;
import io.coffer.common.time.ManualTime;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.payload.BodySealer;
import io.coffer.gateway.store.payload.DataSeal;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MemoryMetadata;
import io.coffer.metaserver.memory.MetadataCall;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyStoreTest {
    private static final AccountId ACCOUNT = new AccountId("000123456789");

    private final SecureRandom secure = new SecureRandom();
    private final Random random = new Random(1);

    @AutoClose
    private final MemoryMetadata documents = new MemoryMetadata(() -> this.now).upgraded();

    private final RootKey first = new LocalRootKey(ClusterKey.make(secure), secure);
    private final RootKey second = new LocalRootKey(ClusterKey.make(secure), secure);
    private long now = 1_760_000_000_000L;
    private String region = "eu-west-1";
    private final KeyStore store = store(first);

    /** Somebody else changes the document just before each of the next changes. */
    private void overtakeNextChanges(int count) {
        Interceptor overtaking = Interceptor.before(call -> {
            String name = ((ClusterCommand.SetDocument) call.message()).name();
            documents
                    .given()
                    .document(name, documents.document(name).orElseThrow().value());
        });
        documents.intercept(overtaking.times(count).when(MetadataCall::isCommand));
    }

    private KeyStore store(RootKey... roots) {
        MetadataService metadata =
                new MetadataService(documents, () -> Instant.ofEpochMilli(now), () -> random, Duration.ofSeconds(1));
        return new KeyStore(
                metadata,
                new RootKeys(List.of(roots), RootKeys.Origin.OPERATOR),
                region,
                () -> Instant.ofEpochMilli(now),
                secure);
    }

    private static DataSeal.Wrapper name(MasterKey key) {
        return new DataSeal.Wrapper(key.id(), key.newest().number());
    }

    private static void assertRefused(KeyStoreException.Reason reason, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        KeyStoreException.class, e -> assertThat(e.reason()).isEqualTo(reason));
    }

    private static void assertRefused(RequestError error, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        RequestException.class, e -> assertThat(e.error()).isEqualTo(error));
    }

    /** Metadata that announce their changes. */
    private record Announcing(MetadataClient client, Changes changes) implements MetadataClient {
        @Override
        public <R extends Reply> CompletableFuture<R> submit(GroupId group, RequestId request, Command<R> command) {
            return client.submit(group, request, command);
        }

        @Override
        public <R extends Reply> CompletableFuture<R> query(GroupId group, Query<R> query) {
            return client.query(group, query);
        }
    }

    private KeyStore storeOfCalmCluster(MemoryMetadata groups, Changes changes, ManualTime time) {
        changes.setComplete(true);
        time.advance(Duration.ofHours(1));
        InstantSource clock = () -> Instant.ofEpochMilli(now);
        return new KeyStore(
                new MetadataService(new Announcing(groups, changes), clock, () -> random, Duration.ofSeconds(1)),
                new RootKeys(List.of(first), RootKeys.Origin.CLUSTER),
                region,
                clock,
                secure);
    }

    @Test
    void theKeyOfTheStoreIsReadAgainOnlyAfterAnAnnouncedChange() throws Exception {
        ManualTime time = new ManualTime(now);
        Changes changes = new Changes(time);
        KeyStore other = storeOfCalmCluster(documents, changes, time);
        MasterKey named = store.create(ACCOUNT, "named", "");
        MasterKey key = other.builtIn(BuiltInKey.STORE);
        store.rotate(key.id());
        store.setEnabled(named.id(), false);
        now += 1000;

        int calls = documents.calls().size();
        assertThat(other.wrapping(name(other.builtIn(BuiltInKey.STORE)), "").name())
                .isEqualTo(name(key));
        assertThat(documents.calls()).hasSize(calls);
        assertRefused(RequestError.KMS_DISABLED, () -> other.wrapping(name(named), ""));

        store.rotate(key.id());
        changes.of(Changes.Kind.SETTINGS).note();
        now += 1000;
        assertThat(other.builtIn(BuiltInKey.STORE).newest().number()).isEqualTo(3);
    }

    @Test
    void writesDoNotEachAskWhetherTheUpgradeIsFinished() throws Exception {
        ManualTime time = new ManualTime(now);
        Changes changes = new Changes(time);
        try (MemoryMetadata groups = new MemoryMetadata(() -> now).upgradedTo(KnownVersions.RELEASE_0_6 - 1)) {
            KeyStore other = storeOfCalmCluster(groups, changes, time);
            assertThat(other.encryptsByDefault()).isFalse();
            int calls = groups.calls().size();
            assertThat(other.encryptsByDefault()).isFalse();
            assertThat(groups.calls()).hasSize(calls);

            groups.upgraded();
            changes.of(Changes.Kind.SETTINGS).note();
            assertThat(other.encryptsByDefault()).isTrue();
        }
    }

    @Test
    void aKeyIsFoundByItsIdItsAliasAndTheArnOfEither() throws Exception {
        MasterKey key = store.create(ACCOUNT, "backup/a", "for people");
        assertThat(key.arn()).isEqualTo("arn:aws:kms:eu-west-1:000123456789:key/" + key.id());
        for (String name : List.of(
                key.id().toString(),
                key.arn(),
                "alias/backup/a",
                "arn:aws:kms:eu-west-1:000123456789:alias/backup/a")) {
            assertThat(store.named(name)).isEqualTo(key);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "nonsense",
                "backup",
                "alias/",
                "alias/other",
                "12345678-1234-1234-1234-123456789012",
                "arn:aws:kms:eu-west-2:000123456789:alias/backup",
                "arn:aws:kms:eu-west-1:000123456780:alias/backup",
                "arn:aws:kms:eu-west-1:000123456789:backup",
                "arn:aws:s3:::backup",
                "alias/coffer/sse-s3",
            })
    void otherNamesAreNotFound(String name) throws Exception {
        store.create(ACCOUNT, "backup", "");
        store.builtIn(BuiltInKey.STORE);
        assertRefused(RequestError.KMS_NOT_FOUND, () -> store.named(name));
    }

    @Test
    void whatARotatedKeyHasWrappedItStillUnwraps() throws Exception {
        MasterKey key = store.create(ACCOUNT, "", "");
        MasterKey rotated = store.rotate(key.id());
        assertThat(rotated.newest().number()).isEqualTo(2);
        assertThat(store.wrapping(rotated, "")).isNotNull();
        for (KeyStore any : new KeyStore[] {store, store(first)}) {
            assertThat(any.wrapping(name(key), "")).isNotNull();
            assertThat(any.wrapping(name(rotated), "")).isNotNull();
        }
        assertRefused(RequestError.KMS_NOT_FOUND, () -> store.wrapping(new DataSeal.Wrapper(key.id(), 3), ""));
    }

    @Test
    void aDisabledKeyIsUsedNoLongerThanASecond() throws Exception {
        MasterKey key = store.create(ACCOUNT, "k", "");
        KeyStore other = store(first);
        other.named("alias/k");
        store.setEnabled(key.id(), false);
        assertRefused(RequestError.KMS_DISABLED, () -> store.named("alias/k"));
        assertRefused(RequestError.KMS_DISABLED, () -> store.wrapping(name(key), ""));
        now += 1000;
        assertRefused(RequestError.KMS_DISABLED, () -> other.named("alias/k"));
        store.setEnabled(key.id(), true);
        assertThat(store.named("alias/k").enabled()).isTrue();
    }

    @Test
    void theStoreIsAskedOnceASecond() throws Exception {
        store.create(ACCOUNT, "k", "");
        int before = documents.calls(Query.class).size();
        for (int i = 0; i < 10; i++) {
            store.named("alias/k");
        }
        assertThat(documents.calls(Query.class).size()).isEqualTo(before);
        now += 1000;
        store.named("alias/k");
        store.named("alias/k");
        assertThat(documents.calls(Query.class).size())
                .as("the keys and their users")
                .isEqualTo(before + 2);
    }

    @Test
    void builtInKeysMakeThemselvesOnce() throws Exception {
        MasterKey made = store.builtIn(BuiltInKey.MANAGED);
        assertThat(store(first).builtIn(BuiltInKey.MANAGED)).isEqualTo(made);
        assertThat(store.named("alias/aws/s3")).isEqualTo(made);
        assertThat(store.keys()).hasSize(1);
        assertRefused(KeyStoreException.Reason.BUILT_IN, () -> store.setEnabled(made.id(), false));
        assertThat(store.rotate(made.id()).newest().number()).isEqualTo(2);
    }

    @Test
    void changesOfSeveralGatewaysAllCount() throws Exception {
        store.create(ACCOUNT, "a", "");
        overtakeNextChanges(3);
        store.create(ACCOUNT, "b", "");
        assertThat(store.keys()).extracting(MasterKey::alias).containsExactly("alias/a", "alias/b");
        overtakeNextChanges(100);
        assertRefused(RequestError.SERVICE_UNAVAILABLE, () -> store.create(ACCOUNT, "c", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"aws/s3", "coffer/x", "with space", "ümlaut", "a.b"})
    void badAliasesAreRefused(String alias) {
        assertRefused(KeyStoreException.Reason.INVALID, () -> store.create(ACCOUNT, alias, ""));
    }

    @Test
    void whatCannotBeChangedIsRefused() throws Exception {
        store.create(ACCOUNT, "a", "");
        assertRefused(KeyStoreException.Reason.ALIAS_EXISTS, () -> store.create(ACCOUNT, "a", ""));
        assertRefused(KeyStoreException.Reason.INVALID, () -> store.create(ACCOUNT, "b", "x".repeat(201)));
        assertRefused(KeyStoreException.Reason.NO_SUCH_KEY, () -> store.rotate(new UUID(1, 2)));
        assertRefused(KeyStoreException.Reason.NO_SUCH_KEY, () -> store.setEnabled(new UUID(1, 2), true));
        assertRefused(KeyStoreException.Reason.NO_ROOT_KEY, () -> store().create(ACCOUNT, "b", ""));
        assertThat(store.keys()).hasSize(1);
    }

    @Test
    void theRootKeyIsReplacedWithoutTouchingWhatKeysHaveWrapped() throws Exception {
        MasterKey key = store.create(ACCOUNT, "k", "");
        store.rotate(key.id());
        KeyStore both = store(second, first);
        assertThat(both.wrapping(name(key), ""))
                .as("the one before still unwraps")
                .isNotNull();
        assertThat(both.keys()).allMatch(both.takeover()::needsRewrap);
        assertThat(both.takeover().rewrap()).isEqualTo(2);
        assertThat(both.keys()).noneMatch(both.takeover()::needsRewrap);
        assertThat(both.keys().getFirst().versions())
                .extracting(MasterKey.Version::root)
                .containsOnly(second.name());
        assertThat(store(second).wrapping(name(key), "")).isNotNull();
        assertRefused(RequestError.SERVICE_UNAVAILABLE, () -> store(first).wrapping(name(key), ""));
    }

    private static ByteBuffer converted(KeyStore store, long origin) throws RequestException {
        BodySealer.Run run = store.converted().sealer(origin, 16).run(16);
        assertThat(run.seal()).isEqualTo(Seal.derived(origin, 16));
        return Objects.requireNonNull(run.next(ByteBuffer.allocate(16)));
    }

    @Test
    void theKeyOfConvertedDataReturnsAfterARestoreAndOutlivesTheClusterKey() throws Exception {
        ByteBuffer before = converted(store, 7);
        assertThat(converted(store, 8)).isNotEqualTo(before);

        documents.given().document(ValueNames.KEY_STORE, KeyStoreCodec.encode(List.of()));
        KeyStore restored = store(second, first);
        assertThat(restored.keys()).isEmpty();
        assertThat(converted(restored, 7)).isEqualTo(before);

        assertThat(converted(store(second), 7)).isEqualTo(before);
    }

    @Test
    void theKeyOfConvertedDataCannotBeChangedOrNamed() throws Exception {
        MasterKey key = store.builtIn(BuiltInKey.CONVERTED);
        assertRefused(KeyStoreException.Reason.BUILT_IN, () -> store.rotate(key.id()));
        assertRefused(KeyStoreException.Reason.BUILT_IN, () -> store.setEnabled(key.id(), false));
        assertRefused(KeyStoreException.Reason.BUILT_IN, () -> store.setUsers(key.id(), KeyUsers.OWNER));
        for (String name : KeyNames.all(key)) {
            assertRefused(RequestError.KMS_NOT_FOUND, () -> store.named(name));
        }
    }

    @Test
    @Tag(Suite.FEATURES)
    void aFullStoreSaysSo() throws Exception {
        MasterKey key = store.create(ACCOUNT, "", "");
        assertRefused(KeyStoreException.Reason.FULL, () -> {
            for (int i = 0; i < 3000; i++) {
                store.rotate(key.id());
            }
        });
        assertThat(store.named(key.arn()).newest().number()).isGreaterThan(1000);
    }

    @Test
    void aNewKeyServesItsOwnAccountAndThoseThatAreNamed() throws Exception {
        AccountId other = new AccountId("000000000001");
        MasterKey key = store.create(ACCOUNT, "k", "");
        assertThat(store(first).named("alias/k"))
                .matches(found -> found.serves(ACCOUNT))
                .matches(found -> !found.serves(other))
                .matches(found -> !found.serves(null));
        store.setUsers(key.id(), new KeyUsers(KeyUsers.Scope.NAMED, Set.of(other)));
        assertThat(store(first).named("alias/k"))
                .matches(found -> found.serves(ACCOUNT))
                .matches(found -> found.serves(other))
                .matches(found -> !found.serves(null));
        MasterKey managed = store.builtIn(BuiltInKey.MANAGED);
        assertThat(managed.serves(other)).isTrue();
        assertThat(managed.serves(null)).isFalse();
        assertRefused(
                KeyStoreException.Reason.BUILT_IN,
                () -> store.setUsers(store.builtIn(BuiltInKey.STORE).id(), KeyUsers.OWNER));
    }

    /** Keys of versions that knew no users are in the key store, and in no list of users. */
    @Test
    void aKeyFromBeforeServesEverybodyUntilItsOwnerSaysOtherwise() throws Exception {
        MasterKey key = store.create(ACCOUNT, "k", "");
        documents.given().noDocument("key-users");
        KeyStore later = store(first);
        assertThat(later.named("alias/k").serves(null)).isTrue();
        later.rotate(key.id());
        assertThat(later.named("alias/k").serves(null)).isTrue();
        later.setUsers(key.id(), KeyUsers.OWNER);
        assertThat(store(first).named("alias/k").serves(null)).isFalse();
    }

    /** A gateway of such a version writes the whole key store whenever it changes a key. */
    @Test
    void whoMayUseAKeyOutlivesChangesByVersionsThatKnowNoUsers() throws Exception {
        store.create(ACCOUNT, "k", "");
        assertThat(KeyStoreCodec.decodeKeys(
                        documents.document("key-store").orElseThrow().value()))
                .allMatch(key -> key.users().equals(KeyUsers.ANYBODY));
        assertThat(store.keys()).allMatch(key -> key.users().equals(KeyUsers.OWNER));
    }

    @Test
    void whatIsKeptWithAnObjectNamesItsKeyInWhateverRegion() throws Exception {
        region = "Zurich_1";
        KeyStore odd = store(first);
        MasterKey key = odd.create(ACCOUNT, "k", "");
        assertThat(key.arn()).contains(":Zurich_1:");
        assertThat(odd.named(key.arn())).isEqualTo(key);
        assertThat(odd.usable(key.arn())).isEqualTo(key);
        assertThat(odd.usable("arn:aws:kms:elsewhere:000123456789:key/" + key.id()))
                .isEqualTo(key);
        assertRefused(RequestError.KMS_NOT_FOUND, () -> odd.usable("nonsense"));
    }

    @Test
    void policiesGetTheArnOfAKeyHoweverItIsNamed() throws Exception {
        MasterKey key = store.create(ACCOUNT, "k", "");
        for (String name : List.of(key.id().toString(), key.arn(), "alias/k")) {
            assertThat(store(first).arnOf(name)).isEqualTo(key.arn());
        }
        assertThat(store.arnOf("nonsense")).isEqualTo("nonsense");
    }

    @Test
    void aChangeThatWouldLoseAKeyOrAVersionIsNotStored() throws Exception {
        MasterKey key = store.rotate(store.create(ACCOUNT, "a", "").id());
        InstantSource clock = () -> Instant.ofEpochMilli(now);
        KeyDocument document =
                new KeyDocument(new MetadataService(documents, clock, () -> random, Duration.ofSeconds(1)), clock);

        assertThatThrownBy(() -> document.change(_ -> List.of())).hasMessageContaining("would remove the key");
        assertThatThrownBy(() -> document.change(_ -> List.of(key.withVersions(List.of(key.newest())))))
                .hasMessageContaining("would remove a version");
        assertThat(store.keys()).containsExactly(key);
    }
}

package io.coffer.gateway.store.kms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.Node;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.NodeId;
import io.coffer.common.job.JobException;
import io.coffer.common.job.Scheduler;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.encryption.KeyStoreCodec;
import io.coffer.common.metadata.encryption.KeyUsers;
import io.coffer.common.metadata.encryption.MasterKey;
import io.coffer.common.relay.NotListeningException;
import io.coffer.common.relay.Relay;
import io.coffer.common.seal.ClusterKey;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.peer.Peers;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class KeyStoreWatchTest {
    private static final AccountId ACCOUNT = new AccountId("000123456789");
    private static final InstantSource CLOCK = InstantSource.fixed(Instant.ofEpochMilli(1_760_000_000_000L));

    private final SecureRandom random = new SecureRandom();
    private final RootKey builtIn = local();
    private final RootKey given = local();
    private final Map<String, Gateway> gateways = new TreeMap<>();

    @AutoClose
    private final MemoryMetadata metadata = new MemoryMetadata(CLOCK::millis).upgraded();

    private RootKey local() {
        return new LocalRootKey(ClusterKey.make(random), random);
    }

    /** A gateway that takes the place of an earlier one with its name, and is the relay to the others. */
    private final class Gateway implements Relay {
        final NodeId id = new NodeId(UUID.randomUUID());
        final String name;
        final KeyStore store;
        final KeyStoreWatch watch;
        final Peers peers;
        boolean answers = true;

        Gateway(String name, RootKey... configured) {
            this.name = name;
            List<RootKey> keys = new ArrayList<>(List.of(configured));
            keys.add(builtIn);
            RootKeys roots =
                    new RootKeys(keys, configured.length == 0 ? RootKeys.Origin.CLUSTER : RootKeys.Origin.OPERATOR);
            store = new KeyStore(
                    new MetadataService(metadata, CLOCK, () -> random, Duration.ofMinutes(1)),
                    roots,
                    "r",
                    CLOCK,
                    random);
            peers = new Peers(id, name, this);
            store.takeover().shareWith(new RootKeyPoll(roots, peers));
            watch = new KeyStoreWatch(store, () -> 0);
            var _ = watch.loadAndFollow();
            gateways.put(name, this);
        }

        @Override
        public List<Node> others() {
            return gateways.values().stream()
                    .filter(other -> !other.id.equals(id))
                    .map(other -> new Node(other.id, Node.Role.GATEWAY, other.name, "", "", "", Node.State.UP, false))
                    .toList();
        }

        @Override
        public CompletableFuture<byte[]> ask(NodeId node, String topic, byte[] question) {
            return gateways.values().stream()
                    .filter(other -> other.id.equals(node) && other.answers)
                    .map(other -> other.peers.answer(topic, question))
                    .findFirst()
                    .orElseGet(() -> CompletableFuture.failedFuture(new NotListeningException(node)));
        }

        @Override
        public Scheduler.Running listen(Scheduler scheduler, Responder responder) {
            return () -> {};
        }
    }

    private List<MasterKey> stored() {
        return KeyStoreCodec.decodeKeys(
                metadata.document(ValueNames.KEY_STORE).orElseThrow().value());
    }

    private List<String> rootsInUse() {
        return stored().stream()
                .flatMap(key -> key.versions().stream())
                .map(MasterKey.Version::root)
                .distinct()
                .toList();
    }

    /** Each check unwraps every version. */
    private void checkAll() throws JobException {
        for (Gateway gateway : gateways.values()) {
            gateway.watch.check();
            assertThat(gateway.store.takeover().notReady()).isEmpty();
        }
    }

    @Test
    void aNewKeyTakesOverOnlyWhenEveryGatewayHasIt() throws Exception {
        new Gateway("b");
        new Gateway("c");
        Gateway a = new Gateway("a", given);
        MasterKey first = a.store.builtIn(BuiltInKey.STORE);
        byte[] material = a.store.rootWrapping().unwrap(first.id(), first.newest());
        a.store.builtIn(BuiltInKey.MANAGED);
        a.store.rotate(a.store.create(ACCOUNT, "own", "").id());
        checkAll();
        assertThat(a.watch.waiting()).endsWith(": b, c.");
        assertThatThrownBy(a.store.takeover()::rewrap).hasMessageEndingWith(": b, c");

        new Gateway("b", given);
        Gateway c = new Gateway("c", given);
        c.answers = false;
        a.watch.check();
        assertThat(a.watch.waiting()).endsWith(": c.");
        assertThat(rootsInUse()).containsExactly(builtIn.name());

        c.answers = true;
        checkAll();
        assertThat(a.watch.waiting()).isEmpty();
        assertThat(rootsInUse()).containsExactly(given.name());
        assertThat(stored())
                .as("each key is rotated once")
                .extracting(key -> key.newest().number())
                .containsExactly(2, 2, 3);
        List<MasterKey.Version> versions = stored().getFirst().versions();
        assertThat(c.store.rootWrapping().unwrap(first.id(), versions.getFirst()))
                .isEqualTo(material);
        assertThat(c.store.rootWrapping().unwrap(first.id(), versions.getLast()))
                .isNotEqualTo(material);
    }

    @Test
    void aKeyThatAllHaveFromTheStartIsUsedAtOnce() throws Exception {
        new Gateway("b", given);
        new Gateway("a", given).store.builtIn(BuiltInKey.STORE);
        assertThat(rootsInUse()).containsExactly(given.name());
    }

    @Test
    void aChangedKeyWaitsUntilItIsTheFirstOfAll() throws Exception {
        RootKey next = local();
        new Gateway("b", given, next).store.builtIn(BuiltInKey.STORE);
        Gateway a = new Gateway("a", next, given);
        a.store.create(ACCOUNT, "own", "");
        checkAll();
        assertThat(rootsInUse()).containsExactly(given.name());

        new Gateway("b", next, given);
        checkAll();
        assertThat(rootsInUse()).containsExactly(next.name());
        assertThat(stored()).extracting(key -> key.newest().number()).containsExactly(2, 1);
    }

    @Test
    void aKeyStoreWithoutRoomToRotateEveryKeyIsStillTakenOver() throws Exception {
        KeyStore store = new Gateway("a").store;
        List<MasterKey> keys = new ArrayList<>(List.of(store.builtIn(BuiltInKey.STORE)));
        int bytes = 0;
        while (bytes < 240 << 10) {
            UUID id = UUID.randomUUID();
            List<MasterKey.Version> one = List.of(store.rootWrapping().version(builtIn, id, 1, 0));
            keys.add(new MasterKey(id, ACCOUNT, "r", "d".repeat(200), "", true, 0, one, 1, KeyUsers.ANYBODY));
            bytes += KeyStoreCodec.encode(List.of(keys.getLast())).remaining();
        }
        metadata.given().document(ValueNames.KEY_STORE, KeyStoreCodec.encode(keys));

        new Gateway("a", given);
        checkAll();
        assertThat(rootsInUse()).containsExactly(given.name());
        assertThat(stored().getFirst().versions()).hasSize(2);
        assertThat(stored().getLast().versions()).hasSize(1);
    }

    @Test
    void aGatewayThatCannotUseTheNewKeyCountsAsLackingIt() throws Exception {
        new Gateway("b").store.builtIn(BuiltInKey.STORE);
        new Gateway("b", new RootKey() {
            @Override
            public String name() {
                return given.name();
            }

            @Override
            public ByteBuffer wrap(String of, byte[] key) throws IOException {
                throw new IOException("the token is refused");
            }

            @Override
            public byte[] unwrap(String of, ByteBuffer wrapped) throws IOException, GeneralSecurityException {
                throw new IOException("the token is refused");
            }
        });
        Gateway a = new Gateway("a", given);
        checkAll();
        assertThat(a.watch.waiting()).endsWith(": b.");
        assertThat(rootsInUse()).containsExactly(builtIn.name());
    }

    @Test
    void aGatewayWithoutTheKeyInUseIsNotReadyAndWrapsNothing() throws Exception {
        MasterKey key = new Gateway("a", given).store.builtIn(BuiltInKey.STORE);
        Gateway b = new Gateway("b");
        assertThat(b.store.takeover().notReady()).get().asString().contains(given.name(), "kms key rotate " + key.id());
        assertThatThrownBy(b.watch::check).hasMessageContaining(given.name());
        assertThatThrownBy(() -> b.store.rotate(key.id())).hasMessageContaining("lacks the encryption key");
        assertThat(rootsInUse()).containsExactly(given.name());
    }

    @Test
    void uploadsContinueAfterALossIsAcceptedAndTheAlarmStays() throws Exception {
        new Gateway("a", given).store.builtIn(BuiltInKey.STORE);
        Gateway a = new Gateway("a");
        a.store.takeover().replaceLost();
        assertThat(a.store.takeover().notReady()).isEmpty();
        assertThat(a.store.wrapping(a.store.builtIn(BuiltInKey.STORE), "")).isNotNull();
        assertThatThrownBy(a.watch::check).hasMessageContaining("version 1 of");

        new Gateway("a", given);
        checkAll();
        assertThat(rootsInUse()).as("the key was found again").containsExactly(given.name());
    }

    @Test
    void aDamagedMasterKeyIsFoundBeforeItIsUsed() throws Exception {
        Gateway a = new Gateway("a");
        MasterKey key = a.store.create(ACCOUNT, "own", "");
        a.watch.check();
        MasterKey.Version damaged = new MasterKey.Version(1, 0, builtIn.name(), builtIn.wrap("other", new byte[32]));
        metadata.given()
                .document(ValueNames.KEY_STORE, KeyStoreCodec.encode(List.of(key.withVersions(List.of(damaged)))));
        assertThatThrownBy(a.watch::check).hasMessageContaining(key.id() + " cannot be unwrapped");
    }

    @Test
    void theFirstUploadsOfAGatewayCreateOneKeyWithOneAttempt() throws Exception {
        KeyStore store = new Gateway("a").store;
        Callable<MasterKey> upload = () -> store.builtIn(BuiltInKey.STORE);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<MasterKey> key : threads.invokeAll(Collections.nCopies(64, upload))) {
                assertThat(stored())
                        .extracting(MasterKey::id)
                        .containsExactly(key.get().id());
            }
        }
        assertThat(KeyStoreCodec.decodeUsers(
                        metadata.document(ValueNames.KEY_USERS).orElseThrow().value()))
                .hasSize(1);
    }
}

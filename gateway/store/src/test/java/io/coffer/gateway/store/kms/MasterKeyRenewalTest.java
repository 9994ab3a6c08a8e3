package io.coffer.gateway.store.kms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.Node;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.job.Scheduler;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.encryption.KeyStoreCodec;
import io.coffer.common.metadata.encryption.KeyUsers;
import io.coffer.common.metadata.encryption.MasterKey;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.relay.Relay;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.renewal.RenewalStep;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.LiveClusterKey;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.payload.BodySealer;
import io.coffer.gateway.store.peer.Peers;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class MasterKeyRenewalTest {
    private static final AccountId ACCOUNT = new AccountId("000123456789");
    private static final InstantSource CLOCK = InstantSource.fixed(Instant.ofEpochMilli(1_760_000_000_000L));

    private final SecureRandom random = new SecureRandom();
    private final ClusterKey former = ClusterKey.make(random);
    private final ClusterKey shared = former.with(ClusterKey.make(random));
    private final ClusterKey renewed = shared.sealingWithNewest();
    private final List<Gateway> gateways = new ArrayList<>();

    @AutoClose
    private final MemoryMetadata groups = new MemoryMetadata(CLOCK::millis).upgraded();

    private final MetadataService metadata = new MetadataService(groups, CLOCK, () -> random, Duration.ofMinutes(1));

    private final class Gateway implements Relay {
        final NodeId id = new NodeId(UUID.randomUUID());
        final LiveClusterKey key;
        final KeyStore store;
        final KeyStoreWatch watch;
        final Peers peers = new Peers(id, "gateway-" + gateways.size(), this);
        Node.State state = Node.State.UP;

        Gateway(ClusterKey initial, RootKey... given) {
            key = new LiveClusterKey(initial);
            RootKeys roots = new RootKeys(List.of(given), key, RootKeys.Origin.CLUSTER, random);
            store = new KeyStore(metadata, roots, "r", CLOCK, random);
            store.takeover().shareWith(new RootKeyPoll(roots, peers));
            watch = new KeyStoreWatch(store, () -> 0);
            gateways.add(this);
        }

        @Override
        public List<Node> others() {
            return gateways.stream()
                    .filter(other -> !other.id.equals(id))
                    .map(other -> new Node(
                            other.id, Node.Role.GATEWAY, other.peers.self().name(), "", "", "", other.state, false))
                    .toList();
        }

        @Override
        public CompletableFuture<byte[]> ask(NodeId node, String topic, byte[] question) {
            return gateways.stream()
                    .filter(other -> other.id.equals(node))
                    .findFirst()
                    .orElseThrow()
                    .peers
                    .answer(topic, question);
        }

        @Override
        public Scheduler.Running listen(Scheduler scheduler, Responder responder) {
            return () -> {};
        }
    }

    private List<MasterKey> stored() {
        return KeyStoreCodec.decodeKeys(
                groups.document(ValueNames.KEY_STORE).orElseThrow().value());
    }

    private List<String> rootsInUse() {
        return stored().stream()
                .flatMap(key -> key.versions().stream())
                .map(MasterKey.Version::root)
                .distinct()
                .toList();
    }

    private RootKey root(ClusterKey key) {
        return new LocalRootKey(key, random);
    }

    private static byte[] material(Gateway at, MasterKey key, int position) throws Exception {
        return at.store.rootWrapping().unwrap(key.id(), key.versions().get(position));
    }

    @Test
    void gatewaysServeAndMakeKeysAtEachMomentOfTheChange() throws Exception {
        Gateway a = new Gateway(former);
        Gateway b = new Gateway(former);
        a.store.builtIn(BuiltInKey.STORE);
        for (ClusterKey next : List.of(shared, renewed)) {
            for (Gateway changed : List.of(a, b)) {
                changed.key.set(next);
                for (Gateway one : List.of(a, b, a, b)) {
                    one.store.rotate(one.store.builtIn(BuiltInKey.STORE).id());
                    one.store.create(ACCOUNT, "", "");
                    one.watch.check();
                    assertThat(one.watch.waiting()).isEmpty();
                    assertThat(one.store.takeover().notReady()).isEmpty();
                }
            }
        }
        assertThat(stored().getLast().newest().root())
                .isEqualTo(root(renewed.sealing()).name());
    }

    @Test
    void eachKeyGetsOneNewVersionAndNothingStaysUnderTheFormerClusterKey() throws Exception {
        Gateway a = new Gateway(former);
        new Gateway(former).state = Node.State.DOWN;
        a.store.builtIn(BuiltInKey.CONVERTED);
        byte[] before = material(a, a.store.builtIn(BuiltInKey.STORE), 0);
        a.store.setEnabled(a.store.create(ACCOUNT, "off", "").id(), false);

        a.key.set(renewed);
        a.store.renewal().run();
        a.store.renewal().run();

        assertThat(rootsInUse()).containsExactly(root(renewed.sealing()).name());
        assertThat(stored()).extracting(key -> key.newest().number()).containsExactly(1, 2, 2);
        assertThat(material(a, stored().get(1), 0)).isEqualTo(before);
        assertThat(material(a, stored().get(1), 1)).isNotEqualTo(before);

        a.key.set(renewed.with(ClusterKey.make(random)).sealingWithNewest());
        a.store.renewal().run();
        assertThat(stored()).extracting(key -> key.renewed().from()).containsExactly(0, 3, 3);
    }

    @Test
    void theKeyOfConvertedDataStaysThatOfTheFounding() throws Exception {
        Gateway a = new Gateway(renewed);
        assertThat(material(a, a.store.builtIn(BuiltInKey.CONVERTED), 0))
                .isEqualTo(new LocalRootKey(former, random).convertedKey());
    }

    @Test
    void keysUnderTheOperatorsKeyAreRotatedToo() throws Exception {
        RootKey given = root(ClusterKey.make(random));
        Gateway a = new Gateway(former, given);
        a.store.builtIn(BuiltInKey.STORE);
        a.key.set(renewed);
        a.store.renewal().run();
        assertThat(rootsInUse()).containsExactly(given.name());
        assertThat(stored().getFirst().versions()).hasSize(2);
    }

    @Test
    void aGatewayThatWasLeftOutDoesNotHoldUpALaterTakeover() throws Exception {
        RootKey given = root(ClusterKey.make(random));
        Gateway leftOut = new Gateway(former);
        leftOut.store.builtIn(BuiltInKey.STORE);
        leftOut.state = Node.State.DOWN;
        Gateway a = new Gateway(renewed, given);
        Gateway b = new Gateway(renewed, given);
        b.state = Node.State.DOWN;
        List<Renewal.Member> trusted = List.of(Renewal.Member.trusted(a.id, ""), Renewal.Member.trusted(b.id, ""));
        groups.given()
                .document(
                        ValueNames.RENEWAL,
                        new Renewal(
                                        UUID.randomUUID(),
                                        Renewal.Scope.CLUSTER,
                                        a.id,
                                        "",
                                        trusted,
                                        RenewalStep.DONE,
                                        "",
                                        1,
                                        1,
                                        1)
                                .encode());

        a.watch.check();
        assertThat(a.watch.waiting()).endsWith(": gateway-2.");
        b.state = Node.State.UP;
        a.watch.check();
        assertThat(rootsInUse()).containsExactly(given.name());
    }

    @Test
    void aFullKeyStoreIsRenewedOnceKeysAreDisabled() throws Exception {
        Gateway a = new Gateway(former);
        List<MasterKey> keys = new ArrayList<>(List.of(a.store.builtIn(BuiltInKey.STORE)));
        for (int bytes = 0;
                bytes < 240 << 10;
                bytes += KeyStoreCodec.encode(List.of(keys.getLast())).remaining()) {
            UUID id = UUID.randomUUID();
            List<MasterKey.Version> one = List.of(a.store.rootWrapping().version(root(former), id, 1, 0));
            keys.add(new MasterKey(id, ACCOUNT, "r", "d".repeat(200), "", true, 0, one, 1, KeyUsers.ANYBODY));
        }
        groups.given().document(ValueNames.KEY_STORE, KeyStoreCodec.encode(keys));
        a.key.set(renewed);
        assertThatThrownBy(a.store.renewal()::run).hasMessageContaining("kms key disable");

        keys.replaceAll(key -> key.withEnabled(BuiltInKey.isOne(key)));
        groups.given().document(ValueNames.KEY_STORE, KeyStoreCodec.encode(keys));
        a.store.renewal().run();
        assertThat(rootsInUse()).containsExactly(root(renewed.sealing()).name());
        assertThat(stored().getFirst().versions()).hasSize(2);
        assertThat(stored().getLast().versions()).hasSize(1);
        assertThat(a.store.setEnabled(keys.getLast().id(), true).versions()).hasSize(2);
    }

    @Test
    void aBodyThatBeganBeforeIsRefusedUnderTheEarlierVersion() throws Exception {
        Partition only = new Partition(new PartitionId(1), "", "", GroupId.ONLY_BUCKETS, 1);
        Bucket bucket = groups.given()
                .bucket(TestValues.bucket(
                        new BucketId(1),
                        "bucket",
                        ACCOUNT,
                        "r",
                        0,
                        Bucket.State.ACTIVE,
                        Versioning.ENABLED,
                        "",
                        List.of(only)));
        Gateway a = new Gateway(former);
        BodySealer sealer = a.store.storeSealer();
        Payload.Inline early =
                new Payload.Inline(ByteBuffer.allocate(1), sealer.run(1).seal());
        ObjectAttributes attributes = ObjectAttributes.EMPTY.withEncryption(Encryption.STORE_KEY);

        a.key.set(renewed);
        a.store.renewal().run();

        assertThatThrownBy(() -> groups.given().object(bucket, "key", early, attributes))
                .rootCause()
                .hasMessageContaining("SEAL_TOO_OLD");
        groups.given().object(bucket, "key", (Payload.Inline) sealer.renewed(early), attributes);
    }
}

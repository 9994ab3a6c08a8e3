package io.coffer.gateway.feature.replication.pair;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.SystemGroupCommand;
import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketName;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.BucketSettings;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.identity.Entity;
import io.coffer.common.metadata.identity.EntityInfo;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.identity.User;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.access.auth.SecretSealer;
import io.coffer.gateway.access.factor.Devices;
import io.coffer.gateway.access.identity.AccountKeys;
import io.coffer.gateway.access.identity.NamedPrincipals;
import io.coffer.gateway.access.safeguard.Safeguards;
import io.coffer.gateway.access.settings.Profiles;
import io.coffer.gateway.core.audit.AuditLog;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.outbound.Outbound;
import io.coffer.gateway.core.switches.Layer;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.bucket.LockBounds;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.kms.LocalRootKey;
import io.coffer.gateway.store.kms.RootKeys;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.StoredSecrets;
import io.coffer.gateway.store.remote.RemoteClient;
import io.coffer.gateway.store.remote.RemoteException;
import io.coffer.gateway.store.remote.Remotes;
import io.coffer.gateway.store.tier.LockSettings;
import io.coffer.metaserver.memory.MemoryMetadata;
import io.coffer.metaserver.memory.MetadataCall;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BooleanSupplier;

/** One site of a pair, over metadata in memory. Its calls go straight to the other site, through the JSON of the wire. */
final class PairSite implements AutoCloseable, ObjectFlow {
    static final AccountId ACME = new AccountId("555555555555");

    final AccountId root;
    final MemoryMetadata group;
    final MetadataService metadata;
    final BucketService buckets;
    final SecretSealer sealer;
    final AccountKeys accounts;
    final KeyStore masterKeys;
    final Pairs pairs;
    final Safeguards safeguards;
    final Devices devices;
    final NamedPrincipals principals;

    /** The mark with which the objects of each bucket flow. */
    final Map<String, String> flows = new HashMap<>();

    long now = 1_700_000_000_000L;
    int calls;

    /** Whether the next call is lost on its way there, and whether its answer is. */
    BooleanSupplier losesQuestion = () -> false;

    BooleanSupplier losesAnswer = () -> false;

    private PairSite peer;
    private PairSender sender;

    PairSite(int number) {
        this(number, new SecretSealer(ClusterKey.make(new SecureRandom()).sealer(new SecureRandom())));
    }

    private PairSite(int number, SecretSealer sealer) {
        this.sealer = sealer;
        InstantSource clock = () -> Instant.ofEpochMilli(now);
        Random random = new Random(number);
        root = new AccountId(Integer.toString(number).repeat(12));
        group = new MemoryMetadata(() -> now).upgraded();
        metadata = new MetadataService(group, clock, () -> random, Duration.ofSeconds(1));
        group.given().account(new Account(root, Integer.toString(number).repeat(64), "root", "", true, true, 0));
        buckets = new BucketService(metadata, new BucketCache(metadata, clock));
        accounts = new AccountKeys(metadata, sealer, new SecureRandom());
        masterKeys = new KeyStore(
                metadata,
                new RootKeys(
                        List.of(new LocalRootKey(ClusterKey.make(new SecureRandom()), new SecureRandom())),
                        RootKeys.Origin.OPERATOR),
                "us-east-1",
                clock,
                new SecureRandom());
        safeguards = new Safeguards(
                new Safeguards.Dependencies(metadata, sealer.sealer(), AuditLog.NONE, "", clock, new SecureRandom()));
        devices = new Devices(metadata, sealer.sealer(), (_, _) -> {}, clock, new SecureRandom());
        principals =
                new NamedPrincipals(metadata, buckets, new BucketDocuments(metadata, new BucketCache(metadata, clock)));
        pairs = new Pairs(new Pairs.Dependencies(
                metadata,
                buckets,
                masterKeys,
                new Remotes(metadata, sealer.sealer(), Outbound.DEFAULT.tenants()),
                accounts,
                principals,
                sealer,
                new Profiles(
                        metadata,
                        new BucketDocuments(metadata, new BucketCache(metadata, clock)),
                        sealer.sealer(),
                        Layer.EMPTY,
                        clock),
                this,
                safeguards,
                devices,
                new LockBounds(metadata, null, new LockSettings()),
                clock,
                new SecureRandom()));
    }

    /** The key of a pairing, which starts no other. */
    record PairKey(String accessKey) implements PairAnswers.Signer {
        @Override
        public PairAnswers.SessionKey session(String code) {
            throw new AssertionError();
        }

        @Override
        public void protect(Map<String, String> terms) {
            throw new AssertionError();
        }
    }

    /** Pairs with another site, and is the preferred one. */
    void pairWith(PairSite other, String id) throws Exception {
        pairs.setup.store(id, other.pairs.site.self(), true, "");
        other.pairs.setup.store(id, pairs.site.self(), false, "");
        connect(other);
    }

    void connect(PairSite other) {
        peer = other;
        other.peer = this;
        restart();
        other.restart();
    }

    void restart() {
        sender = null;
    }

    PairCalls.Line line() {
        return new PairCalls.Line() {
            @Override
            public <A> A call(String name, PairCalls.Question question, Class<A> type)
                    throws RemoteException, RequestException {
                calls++;
                if (losesQuestion.getAsBoolean()) {
                    throw new RemoteException("the line is cut");
                }
                try {
                    Sealer cipher = RemoteClient.cipher("secret");
                    ByteBuffer body = peer.pairs
                            .answers()
                            .answer(
                                    name + " 1",
                                    new PairKey(""),
                                    cipher,
                                    PairCalls.seal(cipher, "question " + name + " 1", question))
                            .body();
                    if (losesAnswer.getAsBoolean()) {
                        throw new RemoteException("the line is cut");
                    }
                    return PairCalls.open(cipher, "answer " + name + " 1", body.array(), type);
                } catch (PairException | RefusedException e) {
                    throw new RemoteException(e.getMessage());
                }
            }
        };
    }

    /** Runs the sender until it has nothing to do or the line fails. */
    void send() throws Exception {
        if (sender == null) {
            sender = pairs.site.sender(pairs.site.stored.read().value().orElseThrow(), line());
        }
        try {
            for (boolean more = true; more; ) {
                more = sender.step();
            }
        } catch (RemoteException e) {
            assertThat(e).hasMessage("the line is cut");
        }
    }

    /** Lets both sites send, with time for the repetition of refused items. */
    void settle() throws Exception {
        for (int round = 0; round < 4; round++) {
            for (PairSite site : List.of(this, peer)) {
                site.now += PairSender.GREET_EVERY.toMillis();
                site.send();
            }
        }
    }

    List<String> problems() {
        return sender.progress().problems().stream()
                .map(problem -> problem.item() + ": " + problem.reason())
                .toList();
    }

    List<PairProgress.Problem> differences() throws Exception {
        return pairs.comparison.compare(line()).differences();
    }

    void execute(SystemGroupCommand<?> command) {
        try {
            metadata.submit(command);
        } catch (RefusedException | RequestException e) {
            throw new AssertionError(e);
        }
    }

    void addAccount() {
        execute(new AccountCommand.CreateAccount(ACME, "5".repeat(64), "acme", "", false));
    }

    EntityInfo info(AccountId account, EntityKind kind, String id, String name) {
        return new EntityInfo(kind.idPrefix() + id, account, name, "/", "", Map.of(), now, now, 0);
    }

    void put(Entity entity) {
        execute(new IdentityCommand.PutEntity(entity));
    }

    User addUser(AccountId account, String name) {
        put(new User(info(account, EntityKind.USER, name, name)));
        return user(name);
    }

    Entity entity(String id) {
        return group.ask(new IdentityQuery.GetEntities(List.of(id))).entities().stream()
                .findFirst()
                .orElse(null);
    }

    User user(String name) {
        return (User) entity(EntityKind.USER.idPrefix() + name);
    }

    void addKey(User user, String id, String secret) {
        execute(new IdentityCommand.ReplaceAccessKey(
                null,
                new AccessKey(
                        id,
                        user.account(),
                        sealer.seal(id, Secret.of(secret)),
                        "",
                        true,
                        now,
                        user.id(),
                        "",
                        "",
                        0,
                        AccessKey.Rotation.NEVER),
                0,
                0));
    }

    AccessKey key(String id) {
        return group.ask(new IdentityQuery.GetKey(id)).keys().stream()
                .findFirst()
                .orElse(null);
    }

    Bucket addBucket(AccountId owner, String name) throws Exception {
        buckets.create(new BucketName("", name), false, owner, "us-east-1", "", BucketSettings.UNSET);
        return bucket(name);
    }

    Bucket bucket(String name) throws Exception {
        return buckets.list(null, name, "", "", 10).buckets().stream()
                .filter(bucket -> bucket.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    void put(String bucket, DocumentKind kind, String document) throws Exception {
        buckets.put(bucket(bucket), kind, StandardCharsets.UTF_8.encode(document));
    }

    String document(String name, DocumentKind kind) throws Exception {
        Bucket bucket = bucket(name);
        return bucket.settings().revisionOf(kind) == 0
                ? null
                : StandardCharsets.UTF_8
                        .decode(group.ask(new BucketQuery.GetBucketDocument(bucket.id(), kind))
                                .content())
                        .toString();
    }

    /** A site whose metadata are those of this one after so many commands, as after a restore from a backup. */
    PairSite restored(int number, int commands) throws Exception {
        PairSite restored = new PairSite(number, sealer);
        restored.now = now;
        for (MetadataCall call : group.calls().subList(0, commands)) {
            if (call.message() instanceof Command<?> command) {
                try {
                    restored.group.attempt(call.group(), command);
                } catch (RefusedException e) {
                    // It was refused the first time too.
                }
            }
        }
        for (int leap = 0; leap < LocalSite.REVISIONS_PER_EPOCH; leap++) {
            restored.pairs.site.stored.rewrite(pairing -> pairing);
        }
        return restored;
    }

    @Override
    public void start(Bucket bucket, String mark) {
        flows.put(bucket.name(), mark);
    }

    @Override
    public boolean flows(Bucket bucket) {
        return flows.containsKey(bucket.name());
    }

    @Override
    public void stop(Bucket bucket) {
        flows.remove(bucket.name());
    }

    @Override
    public ObjectFlow.Backlog backlog() {
        return new ObjectFlow.Backlog(0, 0, 0, List.of());
    }

    @Override
    public void close() {
        group.close();
    }

    NamedFields values() {
        return new NamedFields(metadata, new StoredSecrets(metadata, sealer.sealer()));
    }
}

package io.coffer.gateway.store.remote;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.replica.RemoteBucket;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.outbound.OutboundGuard;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Resealer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** Stores the remotes of the cluster, and keeps a client for each one in use. Thread-safe. */
public final class Remotes implements AutoCloseable {
    private static final int MAX_REMOTES = 100;
    private static final int MAX_SECRET_CHARS = 256;

    /** Other gateways use a changed definition after this time. */
    private static final Duration CACHED_FOR = Duration.ofSeconds(2);

    private final Sealer sealer;
    private final Resealer resealer;
    private final OutboundGuard guard;
    private final NamedValue<List<Remote>, RequestException> stored;
    private final Map<String, RemoteClient> clients = new ConcurrentHashMap<>();
    private final RemoteClaims claims;
    private volatile @Nullable Cached cached;

    private record Cached(List<Remote> all, long readNanos) {}

    public Remotes(MetadataService metadata, Sealer sealer, OutboundGuard guard) {
        this.sealer = sealer;
        this.resealer = new Resealer(metadata, sealer);
        this.guard = guard;
        stored = new NamedValue<>(metadata, ValueNames.REMOTES, List.of(), Remotes::decode, Remotes::encode);
        claims = new RemoteClaims(metadata, this);
    }

    public RemoteClaims claims() {
        return claims;
    }

    /** Whether two names may mean the same bucket. Remotes can share an endpoint, and a store can ignore the case of a name. */
    public boolean areSame(RemoteBucket one, RemoteBucket other) throws RequestException {
        if (!one.bucket().equalsIgnoreCase(other.bucket())) {
            return false;
        }
        if (one.remote().equals(other.remote())) {
            return true;
        }
        Optional<Remote> first = find(one.remote());
        return first.isPresent()
                && find(other.remote())
                        .filter(second -> second.isAt(first.get().endpoint()))
                        .isPresent();
    }

    /** All remotes as they are stored now, by name. */
    public List<Remote> all() throws RequestException {
        List<Remote> all = stored.read().value();
        cached = new Cached(all, System.nanoTime());
        return all;
    }

    public Optional<Remote> find(String name) throws RequestException {
        Cached known = cached;
        Optional<Remote> found = known == null || System.nanoTime() - known.readNanos() > CACHED_FOR.toNanos()
                ? Optional.empty()
                : named(known.all(), name);
        return found.isPresent() ? found : named(all(), name);
    }

    /** The bandwidth of a remote as this gateway has last read it, which costs no call; 0 for no limit. */
    public long knownBandwidth(String name) {
        RemoteClient known = clients.get(name);
        return known == null ? 0 : known.remote().bytesPerSecond();
    }

    /** Passes the name and the secret key of each remote whose secret opens. */
    public void forEachSecret(BiConsumer<String, String> action) throws RequestException {
        for (Remote remote : all()) {
            try {
                action.accept(remote.name(), secretKeyOf(remote));
            } catch (RemoteException _) {
                // It is of no use to this cluster either.
            }
        }
    }

    private static Optional<Remote> named(List<Remote> remotes, String name) {
        return remotes.stream().filter(remote -> remote.name().equals(name)).findFirst();
    }

    /**
     * Checks a definition, and returns it with its sealed secret key.
     *
     * @throws IllegalArgumentException with the cause
     */
    public Remote sealed(Remote remote, String secretKey) {
        remote.check();
        if (secretKey.isEmpty() || secretKey.length() > MAX_SECRET_CHARS) {
            throw new IllegalArgumentException("the secret key must have 1 to " + MAX_SECRET_CHARS + " characters");
        }
        ByteBuffer sealed = sealer.seal(sealedFor(remote), secretKey.getBytes(StandardCharsets.UTF_8));
        return remote.withSealed(StandardCharsets.US_ASCII
                .decode(Base64.getEncoder().encode(sealed))
                .toString());
    }

    /** Adds or replaces a remote that {@link #sealed} has returned. */
    public void put(Remote remote) throws RefusedException, RequestException {
        put(remote, _ -> true);
    }

    /** @param replaces tests the stored remote of that name, if any. The refusal is STALE_EPOCH if it fails */
    public void put(Remote remote, Predicate<Optional<Remote>> replaces) throws RefusedException, RequestException {
        stored.update(remotes -> {
            if (!replaces.test(named(remotes, remote.name()))) {
                throw new RefusedException(Refusal.STALE_EPOCH);
            }
            List<Remote> next = Stream.concat(without(remotes, remote.name()).stream(), Stream.of(resealed(remote)))
                    .sorted(Comparator.comparing(Remote::name))
                    .toList();
            if (next.size() > MAX_REMOTES) {
                throw new RefusedException(Refusal.INVALID_ARGUMENT, "there are already " + MAX_REMOTES + " remotes");
            }
            return next;
        });
        cached = null;
    }

    public void remove(String name) throws RefusedException, RequestException {
        stored.update(remotes -> without(remotes, name));
        cached = null;
    }

    public void reseal() throws RefusedException, RequestException {
        stored.update(remotes -> remotes.stream().map(this::resealed).toList());
    }

    private Remote resealed(Remote remote) {
        return remote.withSealed(resealer.text(sealedFor(remote), remote.sealed()));
    }

    private static List<Remote> without(List<Remote> remotes, String name) {
        return remotes.stream().filter(remote -> !remote.name().equals(name)).toList();
    }

    /** The shared client of a remote, which the caller must not close. New keys or a new address end its calls. */
    public RemoteClient client(String name) throws RequestException, RemoteException {
        Remote remote = find(name).orElseThrow(() -> new RemoteException("there is no remote '" + name + "'"));
        RemoteClient known = clients.get(name);
        if (known != null && known.remote().equals(remote)) {
            return known;
        }
        synchronized (clients) {
            known = clients.get(name);
            if (known != null && known.redefine(remote, secretKeyOf(remote))) {
                return known;
            }
            RemoteClient opened = open(remote);
            clients.put(name, opened);
            if (known != null) {
                known.close();
            }
            return opened;
        }
    }

    /** A new client, which the caller closes. The remote need not be stored. */
    public RemoteClient open(Remote remote) throws RemoteException {
        return new RemoteClient(remote, secretKeyOf(remote), guard);
    }

    /** Whether the two are equal, although each sealing of a secret key gives other bytes. */
    public boolean areEqual(Remote one, Remote other) {
        try {
            return one.withSealed("").equals(other.withSealed(""))
                    && secretKeyOf(one).equals(secretKeyOf(other));
        } catch (RemoteException e) {
            return false;
        }
    }

    private String secretKeyOf(Remote remote) throws RemoteException {
        try {
            byte[] secret = sealer.open(
                    sealedFor(remote), ByteBuffer.wrap(Base64.getDecoder().decode(remote.sealed())));
            return new String(secret, StandardCharsets.UTF_8);
        } catch (GeneralSecurityException e) {
            throw new RemoteException("the key of the remote '" + remote.name()
                    + "' was sealed with another cluster key; set the remote again");
        }
    }

    private static String sealedFor(Remote remote) {
        return "remote:" + remote.name();
    }

    static List<Remote> decode(ByteBuffer bytes) {
        return List.of(JsonMapper.shared()
                .readValue(StandardCharsets.UTF_8.decode(bytes).toString(), Remote[].class));
    }

    static ByteBuffer encode(List<Remote> remotes) {
        return ByteBuffer.wrap(JsonMapper.shared().writeValueAsBytes(remotes));
    }

    @Override
    public void close() {
        clients.values().forEach(RemoteClient::close);
        clients.clear();
    }
}

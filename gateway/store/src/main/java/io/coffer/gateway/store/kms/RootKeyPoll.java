package io.coffer.gateway.store.kms;

import io.coffer.common.cluster.Node;
import io.coffer.common.io.Buffers;
import io.coffer.gateway.store.peer.Peers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Asks all gateways on the cluster map to unwrap a probe with their first encryption key. Equal names would not prove that a Vault token works.
 * A previous key does not count, or two gateways with the same keys in another order would rewrap in turn. Thread-safe.
 */
public final class RootKeyPoll {
    private static final String PROBE = "probe";
    private static final byte[] PROBE_KEY = new byte[32];

    private final RootKeys roots;
    private final Peers peers;
    private final Peers.Topic<Probe, Verdict> topic;

    /** @param wrapped in base64 */
    record Probe(String root, String wrapped) {}

    record Verdict(boolean unwrapped) {}

    public RootKeyPoll(RootKeys roots, Peers peers) {
        this.roots = roots;
        this.peers = peers;
        this.topic = peers.serve(new Peers.Topic<>(
                "encryption-key", Probe.class, Verdict.class, this::answer, Thread::startVirtualThread));
    }

    /**
     * Returns the names of the gateways that cannot unwrap with this key, or do not answer.
     *
     * @throws IOException if this process cannot use the key now
     */
    List<String> lacking(RootKey key, Predicate<Peers.Peer> counts) throws IOException {
        Probe probe =
                new Probe(key.name(), Base64.getEncoder().encodeToString(Buffers.bytes(key.wrap(PROBE, PROBE_KEY))));
        List<Peers.Peer> gateways =
                peers.of(Set.of(Node.Role.GATEWAY)).stream().filter(counts).toList();
        Peers.Answers<Verdict> answers = peers.ask(topic, gateways, _ -> probe);
        return gateways.stream()
                .filter(gateway -> !new Verdict(true).equals(answers.given().get(gateway)))
                .map(Peers.Peer::name)
                .sorted()
                .toList();
    }

    private Verdict answer(Probe probe) {
        List<RootKey> keys = roots.keys();
        if (keys.isEmpty() || !keys.getFirst().name().equals(probe.root())) {
            return new Verdict(false);
        }
        try {
            ByteBuffer wrapped = ByteBuffer.wrap(Base64.getDecoder().decode(probe.wrapped()));
            return new Verdict(Arrays.equals(keys.getFirst().unwrap(PROBE, wrapped), PROBE_KEY));
        } catch (IOException | GeneralSecurityException e) {
            return new Verdict(false);
        }
    }
}

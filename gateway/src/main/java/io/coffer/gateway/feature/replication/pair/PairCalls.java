package io.coffer.gateway.feature.replication.pair;

import io.coffer.common.seal.Sealer;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.replication.link.PairedPeer;
import io.coffer.gateway.store.remote.RemoteClient;
import io.coffer.gateway.store.remote.RemoteException;
import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** The calls between two sites. Questions and answers are the JSON of these records, encrypted under the secret of the signing key. */
final class PairCalls {
    static final String HELLO = "hello";
    static final String STATUS = "status";
    static final String CHECK = "check";
    static final String JOIN = "join";
    static final String OFFER = "offer";
    static final String COMPARE = "compare";
    static final String NAMES = "names";
    static final String LEAVE = "leave";

    /** Sends a call to the other site. */
    interface Line {
        <A> A call(String name, Question question, Class<A> answer) throws RemoteException, RequestException;
    }

    /** @param pairing its id; empty before there is one */
    record Question(
            PairMember from,
            String pairing,
            List<Item> items,
            boolean merges,
            @Nullable Way way) {
        Question(PairMember from, String pairing, List<Item> items) {
            this(from, pairing, items, false, null);
        }
    }

    /** How a site is reached, with the key that it has made for the other one. */
    record Way(String endpoint, String region, String ca, String accessKey, String secretKey) {
        @Override
        public String toString() {
            return "Way[" + endpoint + "]";
        }
    }

    /**
     * @param pairing empty if the site is not paired
     * @param peer the id of the cluster that it is paired with
     * @param epoch changes when its metadata are restored
     */
    record Hello(PairMember site, String pairing, String peer, long epoch) {}

    /** @param epoch as in {@link Hello} */
    record Outcomes(long epoch, List<Merger.Outcome> outcomes) {}

    record Texts(List<String> texts) {}

    private PairCalls() {}

    static Line over(RemoteClient client, SecureRandom random) {
        return new Line() {
            @Override
            public <A> A call(String name, Question question, Class<A> answer) throws RemoteException {
                // The random text binds both bodies to this request.
                String label = name + ' ' + Long.toHexString(random.nextLong());
                Sealer cipher = client.cipher();
                byte[] body = seal(cipher, "question " + label, question);
                byte[] reply = client.post(new RemoteClient.Post(
                        PairedPeer.PATH,
                        PairedPeer.VERSION,
                        Map.of(PairedPeer.HEADER, label),
                        body.length,
                        () -> new ByteArrayInputStream(body)));
                try {
                    return open(cipher, "answer " + label, reply, answer);
                } catch (PairException e) {
                    throw new RemoteException("the answer is not that of a Coffer cluster with this key");
                }
            }
        };
    }

    static byte[] seal(Sealer cipher, String label, Object message) {
        ByteBuffer sealed = cipher.seal(label, JsonMapper.shared().writeValueAsBytes(message));
        byte[] bytes = new byte[sealed.remaining()];
        sealed.get(bytes);
        return bytes;
    }

    static <T> T open(Sealer cipher, String label, byte[] sealed, Class<T> type) throws PairException {
        try {
            return JsonMapper.shared().readValue(cipher.open(label, ByteBuffer.wrap(sealed)), type);
        } catch (GeneralSecurityException | JacksonException e) {
            throw new PairException("the body is not an encrypted message of this call");
        }
    }
}

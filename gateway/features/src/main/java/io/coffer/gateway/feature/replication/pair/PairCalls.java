package io.coffer.gateway.feature.replication.pair;

import io.coffer.common.io.Buffers;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.access.safeguard.SafeguardRule;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.replication.link.PairedPeer;
import io.coffer.gateway.store.remote.Remote;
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
    static final String SESSION = "session";
    static final String CHECK = "check";
    static final String JOIN = "join";
    static final String OFFER = "offer";
    static final String COMPARE = "compare";
    static final String NAMES = "names";
    static final String LEAVE = "leave";

    static final String OUTDATED = "the cluster %s needs release 0.5.0 or later, with its upgrade finished";

    /** Sends a call to the other site. */
    interface Line {
        <A> A call(String name, Question question, Class<A> answer) throws RemoteException, RequestException;

        /** Fails if the other site tells no safeguards, because it would drop the rule and the devices. */
        default Hello greet(Question greeting) throws RemoteException, RequestException {
            Hello hello = call(HELLO, greeting, Hello.class);
            if (hello.protection() == null) {
                throw new RemoteException(OUTDATED.formatted(hello.site().cluster()));
            }
            return hello;
        }
    }

    /**
     * @param pairing its id; empty before there is one
     * @param holders the ids of the users and roles that the offered policies name, by their ARNs; release 0.5.0 sends none
     * @param policiesWait whether the sender has buckets or roles to deliver, in this offer or later; release 0.5.0 does not tell
     */
    record Question(
            PairMember from,
            String pairing,
            List<Item> items,
            boolean merges,
            @Nullable Way way,
            @Nullable Claim claim,
            @Nullable String code,
            @Nullable Map<String, String> holders,
            @Nullable Boolean policiesWait) {
        Question(PairMember from, String pairing, List<Item> items) {
            this(from, pairing, items, false, null, null, null, null, null);
        }

        Question with(@Nullable Claim made) {
            return new Question(from, pairing, items, merges, way, made, code, holders, policiesWait);
        }

        Question withPolicies(Map<String, String> ids, boolean waiting) {
            return new Question(from, pairing, items, merges, way, claim, code, ids, waiting);
        }
    }

    /**
     * Tells under which safeguards the sender has made its changes.
     *
     * @param operators its {@link OperatorItems}, if the receiver may need them
     */
    record Claim(SafeguardRule rule, List<Item> operators) {}

    /** @param hasOperators whether the site has {@link OperatorItems} or identity providers; told only before a pairing */
    record Protection(SafeguardRule rule, boolean hasOperators) {}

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
    record Hello(PairMember site, String pairing, String peer, long epoch, Protection protection) {}

    /** @param epoch as in {@link Hello} */
    record Outcomes(long epoch, List<Merger.Outcome> outcomes) {}

    record Texts(List<String> texts) {}

    private PairCalls() {}

    /** Exchanges the one-time code for a session at the other site, with which the new line signs. */
    static Line inSession(Line line, PairMember self, Pairs.Terms terms, Pairs.Dependencies dependencies)
            throws RemoteException, RequestException {
        PairAnswers.SessionKey key = line.call(
                SESSION,
                new Question(self, "", List.of(), false, null, null, terms.code(), null, null),
                PairAnswers.SessionKey.class);
        Remote admin = terms.admin();
        Remote signed = dependencies
                .remotes()
                .sealed(
                        new Remote(
                                admin.name(),
                                admin.endpoint(),
                                admin.region(),
                                false,
                                admin.ca(),
                                List.of(),
                                0,
                                key.accessKey(),
                                ""),
                        key.secretKey());
        return new Line() {
            @Override
            public <A> A call(String name, Question question, Class<A> answer)
                    throws RemoteException, RequestException {
                try (RemoteClient client = dependencies.remotes().open(signed)) {
                    return over(client, dependencies.secrets(), key.token()).call(name, question, answer);
                }
            }
        };
    }

    static Line over(RemoteClient client, SecureRandom random) {
        return over(client, random, "");
    }

    private static Line over(RemoteClient client, SecureRandom random, String token) {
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
                        token.isEmpty()
                                ? Map.of(PairedPeer.HEADER, label)
                                : Map.of(PairedPeer.HEADER, label, "x-amz-security-token", token),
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
        return Buffers.bytes(sealed);
    }

    static <T> T open(Sealer cipher, String label, byte[] sealed, Class<T> type) throws PairException {
        try {
            return JsonMapper.shared().readValue(cipher.open(label, ByteBuffer.wrap(sealed)), type);
        } catch (GeneralSecurityException | JacksonException e) {
            throw new PairException("the body is not an encrypted message of this call");
        }
    }
}

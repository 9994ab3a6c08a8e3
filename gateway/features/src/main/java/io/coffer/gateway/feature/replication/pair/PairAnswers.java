package io.coffer.gateway.feature.replication.pair;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.core.error.RequestException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Answers the calls of the other site. The caller has checked that a FULL operator has signed them. Thread-safe. */
public final class PairAnswers {
    private final LocalSite site;
    private final PairSetup setup;
    private final Pairs.Dependencies dependencies;
    private final Items items;

    /** @param changed the items that the call has changed; null if it is not audited */
    public record Answer(ByteBuffer body, @Nullable List<String> changed) {}

    /** The operator who has signed a call. */
    public interface Signer {
        String accessKey();

        /** Uses up one of its one-time codes. */
        SessionKey session(String code) throws RequestException;

        /** Returns if it may start a pairing on these terms. */
        void protect(Map<String, String> terms) throws RequestException;
    }

    /** A session that has passed the second factor. */
    public record SessionKey(String accessKey, String secretKey, String token) {
        @Override
        public String toString() {
            return "SessionKey[" + accessKey + "]";
        }
    }

    PairAnswers(LocalSite site, PairSetup setup, Pairs.Dependencies dependencies, Items items) {
        this.site = site;
        this.setup = setup;
        this.dependencies = dependencies;
        this.items = items;
    }

    /**
     * @param label the value of {@link PairedPeer#HEADER}
     * @param cipher that of the secret which has signed the request
     */
    public Answer answer(String label, Signer signer, Sealer cipher, byte[] body)
            throws PairException, RefusedException, RequestException {
        String name = label.substring(0, Math.max(0, label.indexOf(' ')));
        PairCalls.Question question = PairCalls.open(cipher, "question " + label, body, PairCalls.Question.class);
        Object answer = answer(name, signer, question);
        List<String> changed = new ArrayList<>();
        if (answer instanceof PairCalls.Outcomes offered) {
            for (int i = 0; i < offered.outcomes().size(); i++) {
                if (offered.outcomes().get(i).changed()) {
                    changed.add(question.items().get(i).label());
                }
            }
        }
        boolean audited = !changed.isEmpty()
                || asksForSession(label)
                || name.equals(PairCalls.JOIN)
                || name.equals(PairCalls.LEAVE);
        return new Answer(ByteBuffer.wrap(PairCalls.seal(cipher, "answer " + label, answer)), audited ? changed : null);
    }

    /** Whether a call belongs to the start of a pairing, and takes any FULL operator's key. */
    public static boolean startsPairing(String label) {
        return label.startsWith(PairCalls.JOIN + ' ') || label.startsWith(PairCalls.CHECK + ' ');
    }

    public static boolean asksForSession(String label) {
        return label.startsWith(PairCalls.SESSION + ' ');
    }

    Object answer(String name, Signer signer, PairCalls.Question question)
            throws PairException, RefusedException, RequestException {
        PairMember self = site.self();
        List<Item> theirs = question.items().stream()
                .map(item -> self.adopt(item, question.from()))
                .toList();
        if (name.equals(PairCalls.JOIN)) {
            return setup.join(question, signer);
        }
        if (name.equals(PairCalls.SESSION)) {
            return signer.session(Objects.requireNonNullElse(question.code(), ""));
        }
        if (name.equals(PairCalls.CHECK)) {
            return clashes(theirs, question.merges());
        }
        if (name.equals(PairCalls.HELLO) && question.pairing().isEmpty()) {
            return site.hello();
        }
        NamedValue.Stored<Optional<Pairing>> stored = site.stored.read();
        Pairing pairing = stored.value()
                .filter(known -> known.id().equals(question.pairing())
                        && known.peer().equals(question.from())
                        && known.accessKey().equals(signer.accessKey()))
                .orElseThrow(() -> new PairException("the cluster " + self.cluster()
                        + " is not paired with the cluster " + question.from().cluster()));
        return switch (name) {
            case PairCalls.HELLO -> site.hello();
            case PairCalls.STATUS -> site.unsent(pairing);
            case PairCalls.OFFER ->
                new PairCalls.Outcomes(
                        LocalSite.epoch(stored),
                        site.merger(pairing)
                                .accept(
                                        theirs,
                                        Objects.requireNonNullElse(question.holders(), Map.of()),
                                        Boolean.TRUE.equals(question.policiesWait()),
                                        new PairGuard(dependencies, items, self, question)));
            case PairCalls.COMPARE -> differences(theirs);
            case PairCalls.NAMES -> new PairCalls.Texts(items.names());
            case PairCalls.LEAVE -> {
                new PairGuard(dependencies, items, self, question).admitLeaving();
                setup.leave();
                yield new PairCalls.Texts(List.of());
            }
            default -> throw new PairException("there is no such call");
        };
    }

    private PairCalls.Texts clashes(List<Item> theirs, boolean merges) throws PairException, RequestException {
        List<String> clashes = new ArrayList<>();
        RemovedRights removed = new RemovedRights(dependencies.metadata());
        for (Item item : theirs) {
            clashes.addAll(RemovedRights.clashes(removed.describe(item.name(), items.read(item.name())), item));
            ItemFields fields = item.fields();
            if (fields != null) {
                items.with(item.name(), (kind, id) -> kind.clash(id, fields, merges))
                        .ifPresent(clashes::add);
            }
        }
        return new PairCalls.Texts(clashes);
    }

    /** For each item, how it differs; an empty text if it does not. */
    private PairCalls.Texts differences(List<Item> theirs) throws PairException, RequestException {
        List<String> differences = new ArrayList<>();
        for (Item item : theirs) {
            ItemFields ours = items.read(item.name());
            Set<String> fields = ours == null
                    ? Set.of()
                    : ours.differences(Objects.requireNonNullElseGet(item.fields(), ItemFields::new));
            differences.add(
                    ours == null
                            ? "is missing at the other site"
                            : fields.isEmpty() ? "" : "differs in " + String.join(", ", fields));
        }
        return new PairCalls.Texts(differences);
    }
}

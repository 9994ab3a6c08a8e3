package io.coffer.gateway.feature.replication.pair;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.identity.IdentityChangesReply;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.replica.RemoteBucket;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.replication.pair.Pairs.Dependencies;
import io.coffer.gateway.feature.replication.pair.Pairs.Unsent;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.remote.RemoteException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** This cluster as a member of a pair: its stored pairing, its description for the other site, and its line to that site. Thread-safe. */
final class LocalSite {
    static final String REMOTE = RemoteBucket.PAIR;

    static final int REVISIONS_PER_EPOCH = 64;

    final NamedValue<Optional<Pairing>, RequestException> stored;

    private final Dependencies dependencies;
    private final Items items;

    LocalSite(Dependencies dependencies, Items items) {
        this.stored = Pairing.stored(dependencies.metadata());
        this.dependencies = dependencies;
        this.items = items;
    }

    PairSender sender(Pairing pairing, PairCalls.Line line) throws PairException, RefusedException, RequestException {
        return new PairSender(dependencies, items, merger(pairing), unlessRestored(pairing, line), pairing, self());
    }

    /** A restored cluster may be a trial beside the original, so it sends no changes until an operator renews the pairing. Neither does one whose secrets were renewed, because an intruder could read them. */
    PairCalls.Line unlessRestored(Pairing pairing, PairCalls.Line line) throws RequestException {
        if (stored.read().revision() - pairing.startRevision() >= REVISIONS_PER_EPOCH) {
            return held(
                    "this site was restored from a backup; if it replaces the original, repeat 'coffer admin pair start'");
        }
        boolean endedByRenewal = dependencies.sealer().sealer().key().versions().size() > 1
                && dependencies
                        .metadata()
                        .read(new IdentityQuery.GetKey(pairing.accessKey()))
                        .keys()
                        .isEmpty();
        return endedByRenewal
                ? held(
                        "the secrets of this site were renewed; renew those of the other site too, and repeat 'coffer admin pair start'")
                : line;
    }

    private static PairCalls.Line held(String reason) {
        return new PairCalls.Line() {
            @Override
            public <A> A call(String name, PairCalls.Question question, Class<A> answer) throws RemoteException {
                throw new RemoteException(reason);
            }
        };
    }

    /** Uses the remote as it is stored at the time of each call. */
    PairCalls.Line line() {
        return new PairCalls.Line() {
            @Override
            public <A> A call(String name, PairCalls.Question question, Class<A> answer)
                    throws RemoteException, RequestException {
                return PairCalls.over(dependencies.remotes().client(REMOTE), dependencies.secrets())
                        .call(name, question, answer);
            }
        };
    }

    Merger merger(Pairing pairing) throws PairException {
        try {
            byte[] salt = dependencies
                    .sealer()
                    .sealer()
                    .open(ValueNames.PAIR, ByteBuffer.wrap(Base64.getDecoder().decode(pairing.sealedSalt())));
            Ledger ledger = new Ledger(dependencies.metadata(), pairing.id(), salt, dependencies.clock());
            return new Merger(items, ledger, new PairedPrincipals(dependencies, items, ledger), pairing.preferred());
        } catch (GeneralSecurityException e) {
            throw new PairException("the pairing was sealed with another cluster key; stop it, and start it again");
        }
    }

    static Account root(MetadataService metadata) throws RefusedException, RequestException {
        return metadata.query(new IdentityQuery.FindAccount("root")).account();
    }

    PairMember self() throws RefusedException, RequestException {
        Account root = root(dependencies.metadata());
        return new PairMember(
                String.valueOf(dependencies
                        .metadata()
                        .query(new ClusterQuery.GetClusterId())
                        .cluster()),
                root.id().value(),
                root.canonicalId());
    }

    PairCalls.Hello hello() throws PairException, RefusedException, RequestException {
        NamedValue.Stored<Optional<Pairing>> known = stored.read();
        Pairing pairing = known.value().orElse(null);
        PairCalls.Protection protection = items.protection(pairing == null);
        return pairing == null
                ? new PairCalls.Hello(self(), "", "", epoch(known), protection)
                : new PairCalls.Hello(self(), pairing.id(), pairing.peer().cluster(), epoch(known), protection);
    }

    /** A restore makes the revision leap. A renewal raises it by one, which rarely changes the epoch. */
    static long epoch(NamedValue.Stored<?> pairing) {
        return 1 + pairing.revision() / REVISIONS_PER_EPOCH;
    }

    Unsent unsent(Pairing pairing) throws RefusedException, RequestException {
        return new Unsent(progress(pairing), dependencies.objects().backlog());
    }

    /** The stored progress, with the changes that its sender has not seen yet. */
    private PairProgress progress(Pairing pairing) throws RefusedException, RequestException {
        PairProgress known = PairProgress.stored(dependencies.metadata()).read().value();
        if (!known.pairing().equals(pairing.id())) {
            return new PairProgress(pairing.id(), 0, items.names().size(), 0, pairing.sinceMillis(), "", List.of());
        }
        IdentityChangesReply changes =
                dependencies.metadata().query(new IdentityQuery.GetIdentityChanges(known.revision()));
        int unseen = changes.complete()
                ? Set.copyOf(changes.subjects()).size()
                : items.names().size();
        return new PairProgress(
                known.pairing(),
                known.revision(),
                known.waiting() + unseen,
                known.refused(),
                known.behindSinceMillis(),
                known.error(),
                known.problems());
    }
}

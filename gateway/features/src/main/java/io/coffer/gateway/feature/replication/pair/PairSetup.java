package io.coffer.gateway.feature.replication.pair;

import io.coffer.common.concurrent.Signal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.account.AccessKey;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.seal.ClusterKey;
import io.coffer.gateway.access.identity.AccountKeys;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.access.safeguard.ActCheck;
import io.coffer.gateway.access.safeguard.SafeguardRule;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.host.Regions;
import io.coffer.gateway.feature.replication.pair.Pairs.Dependencies;
import io.coffer.gateway.feature.replication.pair.Pairs.Terms;
import io.coffer.gateway.store.remote.Remote;
import io.coffer.gateway.store.remote.RemoteClient;
import io.coffer.gateway.store.remote.RemoteException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Starts, renews and ends a pairing, at the site of the operator and at the other one. Thread-safe.
 *
 * @param wakes is raised when a pairing is stored
 */
record PairSetup(Dependencies dependencies, Items items, LocalSite site, PairComparison comparison, Signal wakes) {
    private static final int SALT_BYTES = 32;

    /** No account has this id, so the remote is offered to none. */
    private static final String NO_ACCOUNT = "000000000000";

    void start(Terms terms) throws PairException, RefusedException, RemoteException, RequestException {
        ClusterKey key = requireNoRenewal();
        PairMember self = site.self();
        try (RemoteClient client = dependencies.remotes().open(terms.peer());
                RemoteClient admin = dependencies.remotes().open(terms.admin())) {
            PairCalls.Line line = PairCalls.over(admin, dependencies.secrets());
            PairCalls.Question greeting = new PairCalls.Question(self, "", List.of());
            PairCalls.Hello peer =
                    PairCalls.over(client, dependencies.secrets()).greet(greeting);
            if (!line.greet(greeting).site().equals(peer.site())) {
                throw new PairException(
                        terms.peer().endpoint() + " and " + terms.admin().endpoint() + " lead to different clusters");
            }
            PairCalls.Hello own = site.hello();
            requireFree(own, peer.site());
            requireFree(peer, self);
            boolean renews = !own.pairing().isEmpty() && own.pairing().equals(peer.pairing());

            if (!renews) {
                PairGuard.requireAcceptable(own, peer);
                PairGuard.requireAcceptable(peer, own);
            }
            PairCalls.Line passed =
                    terms.code().isEmpty() ? line : PairCalls.inSession(line, self, terms, dependencies);
            if (!renews) {
                comparison.requireNoClashes(passed, self, terms.merges());
            }
            String id = renews
                    ? own.pairing()
                    : HexFormat.of().toHexDigits(dependencies.secrets().nextLong());
            PairCalls.Way here = newWay(terms.address(), terms.ca());
            boolean paired = false;
            try {
                PairCalls.Way there = passed.call(
                        PairCalls.JOIN,
                        new PairCalls.Question(self, id, List.of(), false, here, null, null, null, null),
                        PairCalls.Way.class);
                requireNoRenewalSince(key);
                store(
                        id,
                        peer.site(),
                        true,
                        here,
                        remote(new PairCalls.Way(
                                terms.peer().endpoint(),
                                there.region(),
                                terms.peer().ca(),
                                there.accessKey(),
                                there.secretKey())));
                paired = true;
            } finally {
                if (!paired) {
                    dependencies.accounts().deleteKey(here.accessKey());
                }
            }
        }
    }

    /** A pairing hands out all secrets, and a renewal must first end the credentials that may be stolen. Returns the present cluster key. */
    private ClusterKey requireNoRenewal() throws PairException, RequestException {
        ClusterKey key = dependencies.sealer().sealer().key();
        if (Renewal.stored(dependencies.metadata())
                .read()
                .value()
                .filter(Renewal::withholdsSecrets)
                .isPresent()) {
            throw new PairException("the secrets of the cluster are being renewed; try again afterwards");
        }
        return key;
    }

    /** The other site decides how long a call takes, so a whole renewal may have passed. */
    private void requireNoRenewalSince(ClusterKey before) throws PairException, RequestException {
        if (!requireNoRenewal().equals(before)) {
            throw new PairException("the secrets of the cluster were renewed meanwhile; try again");
        }
    }

    private void requireFree(PairCalls.Hello hello, PairMember other) throws PairException {
        String cluster = hello.site().cluster();
        if (cluster.equals(other.cluster())) {
            throw new PairException("a cluster cannot be paired with itself");
        }
        if (!hello.pairing().isEmpty() && !hello.peer().equals(other.cluster())) {
            throw new PairException("the cluster " + cluster + " is paired with the cluster " + hello.peer()
                    + "; run 'coffer admin pair stop' there first");
        }
    }

    /** The other site's half of {@link #start}. It changes nothing unless the way back works. */
    PairCalls.Way join(PairCalls.Question question, PairAnswers.Signer signer)
            throws PairException, RefusedException, RequestException {
        PairCalls.Way way = question.way();
        if (way == null || !question.pairing().matches("[0-9a-f]{16}")) {
            throw new PairException("the call is incomplete");
        }
        ClusterKey key = requireNoRenewal();
        requireFree(site.hello(), question.from());
        Remote remote = remote(way);
        signer.protect(Map.of("cluster", question.from().cluster(), "address", way.endpoint(), "addressCa", way.ca()));
        try (RemoteClient client = dependencies.remotes().open(remote)) {
            PairCalls.Hello reached = PairCalls.over(client, dependencies.secrets())
                    .call(PairCalls.HELLO, new PairCalls.Question(site.self(), "", List.of()), PairCalls.Hello.class);
            if (!reached.site().equals(question.from())) {
                throw new PairException(way.endpoint() + " leads to another cluster");
            }
        } catch (RemoteException e) {
            throw new PairException("it cannot reach this cluster at " + way.endpoint() + ": "
                    + (e.code().equals("InvalidAccessKeyId")
                            ? "that is the address of another store"
                            : e.getMessage()));
        }
        requireNoRenewalSince(key);
        PairCalls.Way here = newWay("", "");
        store(question.pairing(), question.from(), false, here, remote);
        return here;
    }

    private PairCalls.Way newWay(String address, String ca) throws RefusedException, RequestException {
        String region = Regions.of(dependencies.switches().ofCluster()).standard();
        AccountKeys.NewKey key = dependencies
                .accounts()
                .createKey(LocalSite.root(dependencies.metadata()).id(), AccessKey.PAIR_KEY);
        return new PairCalls.Way(address, region, ca, key.accessKey(), key.secretKey());
    }

    private Remote remote(PairCalls.Way way) throws PairException, RequestException {
        Optional<Remote> before = dependencies.remotes().all().stream()
                .filter(remote -> remote.name().equals(LocalSite.REMOTE))
                .findFirst();
        try {
            return dependencies
                    .remotes()
                    .sealed(
                            new Remote(
                                    LocalSite.REMOTE,
                                    way.endpoint(),
                                    way.region(),
                                    false,
                                    way.ca(),
                                    List.of(NO_ACCOUNT),
                                    before.map(Remote::bytesPerSecond).orElse(0L),
                                    way.accessKey(),
                                    ""),
                            way.secretKey());
        } catch (IllegalArgumentException e) {
            throw new PairException(String.valueOf(e.getMessage()));
        }
    }

    private void store(String id, PairMember peer, boolean preferred, PairCalls.Way here, Remote remote)
            throws RefusedException, RequestException {
        dependencies.remotes().put(remote);
        store(id, peer, preferred, here.accessKey());
    }

    /** A renewed pairing keeps its ledger, and its preferred site. */
    void store(String id, PairMember peer, boolean preferred, String accessKey)
            throws RefusedException, RequestException {
        byte[] salt = new byte[SALT_BYTES];
        dependencies.secrets().nextBytes(salt);
        String sealed = ItemFields.text(
                Base64.getEncoder().encode(dependencies.sealer().sealer().seal(ValueNames.PAIR, salt)));
        if (site.stored.read().value().filter(known -> known.id().equals(id)).isEmpty()) {
            SafeguardRule rule = dependencies.safeguards().rule();
            items.rules.vouched().update(_ -> rule);
        }
        long revision = site.stored.read().revision();
        site.stored.update(before -> before.filter(known -> known.id().equals(id))
                .map(known -> new Pairing(
                        id, peer, known.preferred(), accessKey, known.sealedSalt(), known.sinceMillis(), revision))
                .or(() -> Optional.of(new Pairing(
                        id,
                        peer,
                        preferred,
                        accessKey,
                        sealed,
                        dependencies.clock().millis(),
                        revision))));
        deleteKeysBut(accessKey);
        wakes.raise();
    }

    private void deleteKeysBut(String kept) throws RefusedException, RequestException {
        for (AccessKey key : dependencies
                .accounts()
                .keys(LocalSite.root(dependencies.metadata()).id())) {
            if (key.isPairKey() && !key.accessKey().equals(kept)) {
                dependencies.accounts().deleteKey(key.accessKey());
            }
        }
    }

    Optional<String> stop(ActCheck check) throws RefusedException, RequestException {
        Optional<Pairing> pairing = site.stored.read().value();
        Optional<String> failure = Optional.empty();
        if (pairing.isPresent()) {
            check.protect(
                    Act.CHANGE_PAIR,
                    "the pair with the cluster " + pairing.get().peer().cluster(),
                    pairing.get().id());
            try {
                site.unlessRestored(pairing.get(), site.line())
                        .call(
                                PairCalls.LEAVE,
                                new PairCalls.Question(
                                                site.self(), pairing.get().id(), List.of())
                                        .with(items.claim(false)),
                                PairCalls.Texts.class);
            } catch (PairException | RemoteException e) {
                failure = Optional.of(String.valueOf(e.getMessage()));
            }
        }
        leave();
        return failure;
    }

    /** Can be repeated after a failure. */
    void leave() throws RefusedException, RequestException {
        if (site.stored.update(_ -> Optional.empty()).revision() == 0) {
            return;
        }
        deleteKeysBut("");
        dependencies.remotes().remove(LocalSite.REMOTE);
        for (Bucket bucket : items.buckets.all()) {
            dependencies.objects().stop(bucket);
        }
    }
}

package io.coffer.gateway.feature.replication.link;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.replica.RemoteBucket;
import io.coffer.common.metadata.replica.ReplicationDestination;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.error.WorkStop;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.store.metadata.Pages;
import io.coffer.gateway.store.remote.Remote;
import io.coffer.gateway.store.remote.RemoteClaim;
import io.coffer.gateway.store.remote.RemoteClaims;
import io.coffer.gateway.store.remote.RemoteClient;
import io.coffer.gateway.store.remote.RemoteException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps apart the accounts that share a remote, whose key reaches the buckets of them all. A bucket there belongs to the first
 * account that uses it, until an operator decides otherwise. Thread-safe; blocks.
 */
public record DestinationOwners(OwnSite site) {
    /** A rule or a write-back that leads to a bucket of a remote. */
    public record Use(Bucket source, RemoteBucket place) {}

    /** Throws if the bucket of a remote belongs to other accounts or to a tier. */
    public void requireOpen(AccountId account, RemoteBucket place) throws RemoteException, RequestException {
        if (!isOpen(account, place)) {
            throw taken();
        }
    }

    private boolean isOpen(AccountId account, RemoteBucket place) throws RequestException {
        List<String> owners = claims().ownersOf(place);
        return (owners.isEmpty() || owners.contains(account.value())) && (!isOfTier(place) || isRoot(account));
    }

    /** Throws a {@link WorkStop} if an operator has withdrawn the remote or its bucket from an account. */
    public void requireStillOpen(AccountId account, RemoteBucket place) throws RequestException {
        if (site.remotes()
                .find(place.remote())
                .filter(remote -> !remote.isOpenTo(account))
                .isPresent()) {
            throw WorkStop.because("there is no remote '" + place.remote() + "' for the bucket's account");
        }
        if (!isOpen(account, place)) {
            throw WorkStop.because(String.valueOf(taken().getMessage()));
        }
    }

    /** Throws if an account may not take a bucket without an operator, because its objects could be those of somebody else. */
    public void requireUnused(AccountId account, RemoteBucket place) throws RemoteException, RequestException {
        if (!isOwnable(place)) {
            return;
        }
        prepare();
        if (claims().ownersOf(place).contains(account.value())) {
            return;
        }
        RemoteClient client = site.remotes().client(place.remote());
        if (isShared(client.remote(), account) && !isRoot(account) && !isEmpty(client, place.bucket())) {
            throw taken();
        }
    }

    /**
     * Gives a free bucket to an account, and throws if it belongs to others. If several accounts try at once, one
     * succeeds.
     */
    public void claim(AccountId account, RemoteBucket place) throws RemoteException, RequestException {
        if (!isOwnable(place)) {
            return;
        }
        prepare();
        if (!claims().change(place, owners -> owners.isEmpty() ? List.of(account.value()) : owners)
                .contains(account.value())) {
            throw taken();
        }
    }

    /** @param accounts the ids of the only owners from now on; none to free the bucket */
    public void assign(RemoteBucket place, List<String> accounts, ExpectedRevision expected) throws RequestException {
        prepare();
        List<String> owners =
                claims().change(place, before -> expected.matches(revisionOf(before)) ? accounts : before);
        if (!Set.copyOf(owners).equals(Set.copyOf(accounts))) {
            throw expected.refusal();
        }
    }

    /** The revision of the owners of one bucket. */
    public static String revisionOf(List<String> owners) {
        return Revisions.of(owners.stream().distinct().sorted().toList());
    }

    public List<RemoteClaim> all() throws RequestException {
        prepare();
        return claims().all();
    }

    /** Whether the bucket belongs to an account other than the root account. */
    public boolean isOfCustomer(RemoteBucket place) throws RequestException {
        prepare();
        for (String owner : claims().ownersOf(place)) {
            if (!isRoot(new AccountId(owner))) {
                return true;
            }
        }
        return false;
    }

    /** Whether a tier keeps its objects in the bucket. */
    public boolean isOfTier(RemoteBucket place) throws RequestException {
        for (StorageClass defined : site.classes().recent()) {
            StorageClass.Tier tier = defined.tier();
            if (tier != null && site.remotes().areSame(place, new RemoteBucket(tier.remote(), tier.bucket()))) {
                return true;
            }
        }
        return false;
    }

    /** Reads all buckets of the cluster. */
    public List<Use> uses() throws RequestException {
        List<Use> uses = new ArrayList<>();
        Pages.forEach(site.subscriptions().buckets().pages(null), bucket -> {
            site.subscriptions().of(bucket).replication().destinations().stream()
                    .map(ReplicationDestination::bucket)
                    .filter(DestinationOwners::isOwnable)
                    .forEach(place -> uses.add(new Use(bucket, place)));
        });
        return uses;
    }

    /**
     * The first call in a store gives each destination to all accounts that replicate to it, because rules from before cluster version 7 have no claims.
     * It must precede the removal of a rule.
     */
    public void prepare() throws RequestException {
        if (!claims().areComplete()) {
            Map<String, List<Use>> byName = uses().stream()
                    .collect(Collectors.groupingBy(use -> use.place().bucket().toLowerCase(Locale.ROOT)));
            for (List<Use> namesakes : byName.values()) {
                claimAll(namesakes);
            }
            claims().noteComplete();
        }
    }

    /** A bucket gets all its accounts in one step, so that no rule is refused meanwhile, and a repetition changes nothing. */
    private void claimAll(List<Use> namesakes) throws RequestException {
        for (RemoteBucket place : namesakes.stream().map(Use::place).distinct().toList()) {
            List<String> accounts = new ArrayList<>();
            for (Use use : namesakes) {
                if (site.remotes().areSame(place, use.place())) {
                    accounts.add(use.source().owner().value());
                }
            }
            claims().change(
                            place,
                            owners -> owners.isEmpty()
                                    ? accounts.stream().distinct().sorted().toList()
                                    : owners);
        }
    }

    /** A local destination must have the owner of its source, and a pair connects only the two halves of one bucket. */
    public static boolean isOwnable(RemoteBucket place) {
        return !place.isLocal() && !place.isPaired();
    }

    /** Whether another account may use the key of this remote, under any name. */
    private boolean isShared(Remote remote, AccountId account) throws RequestException {
        return site.remotes().all().stream()
                .filter(other ->
                        other.isAt(remote.endpoint()) && other.accessKey().equals(remote.accessKey()))
                .flatMap(other -> other.accounts().stream())
                .anyMatch(other -> !other.equals(account.value()));
    }

    /** A bucket that the key may not list does not count as empty. */
    private static boolean isEmpty(RemoteClient client, String bucket) throws RemoteException {
        try {
            var page = client.call(
                    s3 -> s3.listObjectVersions(b -> b.bucket(bucket).maxKeys(1)));
            return page.versions().isEmpty()
                    && page.deleteMarkers().isEmpty()
                    && !Objects.equals(page.isTruncated(), true);
        } catch (RemoteException e) {
            if (e.status() == RequestError.ACCESS_DENIED.status()) {
                return false;
            }
            if (e.status() != RequestError.NOT_IMPLEMENTED.status()) {
                throw e;
            }
            return client.call(s3 -> s3.listObjectsV2(b -> b.bucket(bucket).maxKeys(1)))
                    .contents()
                    .isEmpty();
        }
    }

    public boolean isRoot(AccountId account) throws RequestException {
        return site.metadata()
                .readIfPresent(new AccountQuery.GetAccount(account), Refusal.NO_SUCH_ACCOUNT)
                .map(found -> found.account().root())
                .orElse(false);
    }

    private RemoteClaims claims() {
        return site.remotes().claims();
    }

    /** One message for all causes tells an account nothing about the others. */
    private static RemoteException taken() {
        return new RemoteException("the bucket there is not free for this account; choose another one,"
                + " or have an operator run 'coffer admin remote assign'");
    }
}

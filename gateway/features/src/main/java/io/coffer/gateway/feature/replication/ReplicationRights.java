package io.coffer.gateway.feature.replication;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.replica.RemoteBucket;
import io.coffer.common.metadata.replica.ReplicationDestination;
import io.coffer.common.metadata.replica.ReplicationRule;
import io.coffer.gateway.access.work.Author;
import io.coffer.gateway.access.work.Need;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.error.WorkStop;
import io.coffer.gateway.feature.replication.link.DestinationOwners;
import io.coffer.gateway.feature.replication.link.Link;
import io.coffer.gateway.feature.replication.link.OwnSite;
import io.coffer.gateway.feature.replication.link.ReplicaWrite;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Asks whether the replication of a bucket to a destination still may go on. It knows both buckets as they were when it was made. The replication of a
 * pair needs only an allowance to leave its sites, because its other site has the same identities, policies and suspensions. Thread-safe.
 *
 * @param local the destination if it is a bucket of this cluster. Another store decides about its writes itself
 */
record ReplicationRights(
        OwnSite site,
        Bucket bucket,
        ReplicationDestination destination,
        @Nullable Author author,
        @Nullable Bucket local) {

    static ReplicationRights of(OwnSite site, Bucket bucket, ReplicationDestination destination)
            throws IOException, RequestException {
        RemoteBucket to = destination.bucket();
        Bucket local = to.isLocal() ? Link.ownBucket(site, bucket, to.bucket()) : null;
        return new ReplicationRights(site, bucket, destination, Author.decode(destination.author()), local);
    }

    /** Throws a {@link WorkStop} unless some rule may send a version whose key and tags no policy names. */
    void requireAny() throws RequestException {
        requirePermissions();
        if (destination.rules().stream().anyMatch(ReplicationRule::enabled)) {
            site.residency().requireStillAllowed(bucket, destination.bucket());
        }
    }

    /** The same without the allowance to leave the bucket's sites, which a comparison does not need. */
    void requirePermissions() throws RequestException {
        if (DestinationOwners.isOwnable(destination.bucket())
                && destination.kind() != ReplicationDestination.Kind.WRITE_BACK) {
            site.owners().requireStillOpen(bucket.owner(), destination.bucket());
        }
        List<String> keys = destination.rules().stream()
                .filter(ReplicationRule::enabled)
                .map(rule -> Objects.requireNonNullElse(rule.filter().prefix(), "") + Need.ANY_NAME)
                .distinct()
                .toList();
        for (int i = 0; i < keys.size(); i++) {
            try {
                require(ofContent(keys.get(i), null));
                return;
            } catch (RequestException e) {
                if (!WorkStop.is(e) || i == keys.size() - 1) {
                    throw e;
                }
            }
        }
    }

    /** Throws a {@link WorkStop} unless the version may be sent, with its tags, its lock and its ACL. */
    void require(ObjectVersion version) throws RequestException {
        ObjectAttributes attributes = version.attributes();
        List<Need> needs = version.deleteMarker() ? new ArrayList<>() : ofContent(version.key(), attributes.tags());
        Encryption encryption = attributes.encryption();
        if (encryption != null && encryption.method() == Encryption.Method.MANAGED_KEY) {
            needs.add(new Need.Decryption(encryption.key()));
        }
        if (local != null) {
            for (ReplicaWrite write : furtherWrites(version, local)) {
                needs.addAll(ofWrite(write, local, version.key(), attributes.tags()));
            }
        }
        require(needs);
    }

    boolean allows(ObjectVersion version) throws RequestException {
        try {
            require(version);
            return true;
        } catch (RequestException e) {
            if (!WorkStop.is(e)) {
                throw e;
            }
            return false;
        }
    }

    private List<Need> ofContent(String key, @Nullable Map<String, String> tags) {
        List<Need> needs = new ArrayList<>();
        if (!isOfOperator()) {
            needs.add(new Need.Download(bucket));
        }
        needs.add(new Need.Read(bucket, "s3:GetObject", key, tags));
        needs.add(new Need.Read(bucket, "s3:GetObjectVersionForReplication", key, tags));
        if (local != null) {
            needs.addAll(ofWrite(ReplicaWrite.CONTENT, local, key, tags));
        }
        return needs;
    }

    /** The writes that a version needs besides that of its content. */
    private List<ReplicaWrite> furtherWrites(ObjectVersion version, Bucket to) throws RequestException {
        List<ReplicaWrite> writes = new ArrayList<>(ReplicaWrite.of(version));
        writes.remove(ReplicaWrite.CONTENT);
        ReplicaWrite acl = version.deleteMarker() ? null : ReplicaWrite.ofAcl(version);
        if (acl != null
                && site.lists()
                        .acceptsOnReplica(
                                to,
                                site.switches().ofBucket(to),
                                version.attributes().acl())) {
            writes.add(acl);
        }
        return writes;
    }

    private static List<Need.Write> ofWrite(
            ReplicaWrite write, Bucket to, String key, @Nullable Map<String, String> tags) {
        return write.policyActions().stream()
                .map(action -> new Need.Write(to, action, key, tags))
                .toList();
    }

    /**
     * The admin API records no author, and neither did S3 before cluster version 7. An operator's only rule has the name of the destination and fixed
     * options.
     */
    private boolean isOfOperator() {
        return destination.kind() == ReplicationDestination.Kind.WRITE_BACK
                || (author == null && haveFormOfOperator(destination.bucket(), destination.rules()));
    }

    private static boolean haveFormOfOperator(RemoteBucket to, List<ReplicationRule> rules) {
        return rules.stream()
                .allMatch(rule -> rule.id().equals(to.toString())
                        && rule.selection().equals(ReplicationRule.Selection.ALL)
                        && rule.replicas().equals(ReplicationRule.Replicas.PLAIN));
    }

    private void require(List<Need> needs) throws RequestException {
        if (!destination.bucket().isPaired()) {
            site.rights().require(bucket.owner(), author, needs);
        }
    }
}

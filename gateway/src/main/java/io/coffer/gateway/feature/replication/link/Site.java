package io.coffer.gateway.feature.replication.link;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.access.encryption.ObjectEncryption;
import io.coffer.gateway.access.grants.AccessLists;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.work.WorkRights;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.switches.SwitchSource;
import io.coffer.gateway.store.change.Subscriptions;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.object.ObjectService;
import io.coffer.gateway.store.remote.Remotes;
import io.coffer.gateway.store.tier.ClassCatalog;

/** The parts of this cluster that links and the receiver of replicas use. */
public record Site(
        MetadataService metadata,
        ObjectService objects,
        Subscriptions subscriptions,
        ObjectEncryption encryption,
        AccessLists lists,
        AccessCheck access,
        WorkRights rights,
        SwitchSource switches,
        Remotes remotes,
        ClassCatalog classes) {
    public DestinationOwners owners() {
        return new DestinationOwners(this);
    }

    /** A text that differs between any two buckets of any clusters. */
    public String identityOf(Bucket bucket) throws RequestException {
        return metadata.clusterId() + ":" + bucket.id().value();
    }
}

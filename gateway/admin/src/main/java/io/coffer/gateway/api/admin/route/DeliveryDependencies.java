package io.coffer.gateway.api.admin.route;

import io.coffer.common.seal.Sealer;
import io.coffer.gateway.access.request.AccessCheck;
import io.coffer.gateway.access.work.Issuers;
import io.coffer.gateway.core.outbound.Outbound;
import io.coffer.gateway.feature.delivery.DeliveryAccess;
import io.coffer.gateway.feature.delivery.FolderArchives;
import io.coffer.gateway.feature.delivery.PublicAddresses;
import io.coffer.gateway.feature.delivery.StoredObjects;
import io.coffer.gateway.store.metadata.BucketDocuments;

/** The dependencies of the routes for delivery hosts, in addition to the other {@link AdminDependencies}. */
public record DeliveryDependencies(
        StoredObjects objects,
        FolderArchives archives,
        DeliveryAccess openness,
        PublicAddresses addresses,

        BucketDocuments documents,
        AccessCheck access,
        Issuers issuers,
        Outbound outbound,
        Sealer sealer) {}

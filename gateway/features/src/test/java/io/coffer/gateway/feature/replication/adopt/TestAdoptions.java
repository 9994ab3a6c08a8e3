package io.coffer.gateway.feature.replication.adopt;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.replication.link.OwnSite;
import io.coffer.gateway.feature.replication.transfer.Pace;
import java.io.IOException;

/** Parts of adoptions for the tests of other packages. */
public final class TestAdoptions {
    private TestAdoptions() {}

    public static Subscription running(String remote, String bucket) {
        return new Adoption(remote, bucket, false, Adoption.Stage.ADOPTING, 1, 1, false, null).subscription();
    }

    /** Copies the absent bytes of a version from the bucket {@code old} of a remote. */
    public static void fill(OwnSite site, Bucket bucket, ObjectVersion version, String remote)
            throws IOException, RequestException {
        Adoption adoption = new Adoption(remote, "old", false, Adoption.Stage.ADOPTING, 1, 1, false, null);
        new Filling(OldBucket.of(site, bucket, adoption), version, new Pace(null), false).run();
    }
}

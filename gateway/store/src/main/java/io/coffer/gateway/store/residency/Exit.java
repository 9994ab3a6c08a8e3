package io.coffer.gateway.store.residency;

import io.coffer.common.cluster.Sites;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.replica.RemoteBucket;
import java.util.List;

/** A destination that may store the objects of a bucket outside the sites of its policy. */
public record Exit(Bucket source, Sites sites, RemoteBucket to) {

    boolean isAllowedBy(List<Allowance> all) {
        return all.contains(Allowance.of(sites, source, to)) || all.contains(Allowance.ofAll(sites, to.remote()));
    }

    String allowingCommand() {
        return "coffer admin residency allow "
                + (to.isPaired() ? "pair --sites " + sites : to + " --bucket " + source.qualifiedName());
    }
}

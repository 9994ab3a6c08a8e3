package io.coffer.gateway.api.s3.operation.feature;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.replica.RemoteBucket;
import io.coffer.common.metadata.replica.ReplicationRule;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.safeguard.S3Acts;
import io.coffer.gateway.api.s3.operation.bucket.RemovableCodec;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.xml.ReplicationConfiguration;
import io.coffer.gateway.feature.replication.ReplicationDocuments;
import io.coffer.gateway.feature.replication.ReplicationPermissions;
import io.coffer.gateway.feature.replication.Replications;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The rules that replicate a bucket. */
record ReplicationCodec(Replications replications, S3Acts acts) implements RemovableCodec<ReplicationConfiguration> {
    @Override
    public ReplicationConfiguration parse(ByteBuffer document, Request request) throws RequestException {
        return ReplicationConfiguration.parse(document);
    }

    @Override
    public @Nullable ReplicationConfiguration find(Bucket bucket) throws RequestException {
        return ReplicationDocuments.configurationOf(replications.of(bucket), to -> !to.isPaired());
    }

    @Override
    public void put(Bucket bucket, ReplicationConfiguration asked, Request request) throws RequestException {
        for (Map.Entry<RemoteBucket, List<ReplicationRule>> one : asked.rules().entrySet()) {
            ReplicationPermissions.require(replications.site(), request, bucket, one.getKey(), one.getValue());
        }
        acts.run("PutBucketReplication", request, check -> {
            replications.replace(bucket, asked.role(), asked.rules(), request, check);
            return bucket;
        });
    }

    @Override
    public void remove(Bucket bucket, Request request) throws RequestException {
        acts.run("DeleteBucketReplication", request, check -> {
            replications.removeAll(bucket, ExpectedRevision.of(request.headers()), check);
            return bucket;
        });
    }

    @Override
    public ByteBuffer toXml(ReplicationConfiguration found) {
        return found.toXml();
    }
}

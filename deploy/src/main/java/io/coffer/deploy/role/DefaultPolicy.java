package io.coffer.deploy.role;

import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.RequestId;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.ClusterQuery;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The protection policy of buckets that name none: decided when the cluster is founded, kept as a named value of the system group. Its
 * bytes are the policy's text.
 */
public final class DefaultPolicy {
    public static final String NAME = "default-policy";
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final MetadataClient metadata;

    public DefaultPolicy(MetadataClient metadata) {
        this.metadata = metadata;
    }

    /** Empty while the cluster isn't founded, or no metaserver answers. */
    public Optional<String> read() throws InterruptedException {
        try {
            ByteBuffer value = metadata.query(GroupId.SYSTEM, new ClusterQuery.GetDocument(NAME))
                    .get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .value();
            return Optional.of(decode(value).toString());
        } catch (ExecutionException | TimeoutException e) {
            return Optional.empty();
        }
    }

    static ProtectionScheme decode(ByteBuffer value) {
        return ProtectionScheme.parse(
                StandardCharsets.UTF_8.decode(value.duplicate()).toString());
    }

    /** Decides it, unless that was done. Returns whether it is decided now. */
    public boolean decide(String policy, long nowMillis, SecureRandom random) throws InterruptedException {
        try {
            metadata.submit(
                            GroupId.SYSTEM,
                            RequestId.create(metadata.birthMillis(nowMillis), random),
                            new ClusterCommand.SetDocument(
                                    NAME, 0, ByteBuffer.wrap(policy.getBytes(StandardCharsets.UTF_8))))
                    .get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException e) {
            return e.getCause() instanceof RefusedException refused && refused.refusal() == Refusal.STALE_EPOCH;
        } catch (TimeoutException e) {
            return false;
        }
    }
}

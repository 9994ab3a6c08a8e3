package io.coffer.deploy.node;

import io.coffer.common.cluster.Node;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.RequestId;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.config.StartException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;

/** Adds a process to the cluster map at its start. */
final class Registration {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final MetadataClient metadata;
    private final WallClock clock;
    private final RandomGenerator random;

    private Registration(MetadataClient metadata, WallClock clock, RandomGenerator random) {
        this.metadata = metadata;
        this.clock = clock;
        this.random = random;
    }

    static Registration of(MetadataClient metadata, WallClock clock, RandomGenerator random) {
        return new Registration(metadata, clock, random);
    }

    /** @throws StartException if the cluster doesn't take it, or no metaserver answers */
    void register(Node node) throws StartException, InterruptedException {
        StartupRetry.until("can't register: no metaserver answers", () -> {
            try {
                metadata.submit(
                                GroupId.SYSTEM,
                                RequestId.create(metadata.birthMillis(clock.millis()), random),
                                new NodeCommand.RegisterNode(node))
                        .get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
                return Optional.of(true);
            } catch (ExecutionException e) {
                if (e.getCause() instanceof RefusedException refused && refused.refusal() != Refusal.REQUEST_TOO_OLD) {
                    throw new StartException("the cluster refuses this process: " + refused.getMessage(), refused);
                }
                // A refusal as too old carries the groups' time, so the next attempt has it.
                return Optional.empty();
            } catch (TimeoutException e) {
                return Optional.empty();
            }
        });
    }
}

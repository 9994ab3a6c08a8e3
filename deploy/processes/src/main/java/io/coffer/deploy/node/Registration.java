package io.coffer.deploy.node;

import io.coffer.common.cluster.Node;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.value.SystemGroup;
import io.coffer.deploy.config.StartException;
import java.util.Optional;

/** Adds a process to the cluster map at its start. */
final class Registration {
    private Registration() {}

    /** @throws StartException if the cluster doesn't take it, or no metaserver answers */
    static void register(SystemGroup group, Node node) throws StartException, InterruptedException {
        StartupRetry.until("can't register: no metaserver answers", () -> {
            try {
                group.submit(new NodeCommand.RegisterNode(node));
                return Optional.of(true);
            } catch (RefusedException e) {
                if (e.refusal() != Refusal.REQUEST_TOO_OLD) {
                    throw new StartException("the cluster refuses this process: " + e.getMessage(), e);
                }
                // A refusal as too old carries the metadata groups' time, which the next attempt then uses.
                return Optional.empty();
            } catch (MetadataUnavailableException e) {
                return Optional.empty();
            }
        });
    }
}

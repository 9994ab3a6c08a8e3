package io.coffer.deploy.node;

import io.coffer.common.metadata.value.TimedCalls;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.renewal.RenewalFollower;
import io.coffer.common.renewal.RenewalStep;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.LiveClusterKey;
import io.coffer.deploy.role.RoleContext;
import io.coffer.gateway.store.peer.Peers;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Connects a node of any role to the renewals of its cluster.
 *
 * @param key empty at a dataserver
 */
record RenewalDuties(JoinedNode node, Optional<LiveClusterKey> key, OfRole ofRole) implements RenewalFollower.Duties {
    static final Duration CALL_TIMEOUT = Duration.ofSeconds(15);

    /** The part of a step that only one role has. */
    @FunctionalInterface
    interface OfRole {
        void perform(RenewalStep step, Renewal renewal) throws Exception;
    }

    void start(RoleContext context, Peers peers) {
        RenewalFollower follower = new RenewalFollower(
                new RenewalFollower.Dependencies(
                        node.certificate(),
                        node.keys(),
                        TimedCalls.of(context.metadata(), context.clock(), context.random(), CALL_TIMEOUT),
                        node.renewals(),
                        context.random()),
                this);
        peers.serve(new Peers.Topic<>(
                RenewalFollower.TOPIC,
                Boolean.class,
                Boolean.class,
                _ -> {
                    follower.wake();
                    return true;
                },
                Runnable::run));
        context.resources().add(context.scheduler().start(follower.job()));
    }

    @Override
    public void perform(RenewalStep step, Renewal renewal) throws Exception {
        if (step == RenewalStep.RECONNECT) {
            node.tls().replaceConnections();
        } else if (step == RenewalStep.DISTRUST) {
            node.tls().closeUntrusted();
        }
        ofRole.perform(step, renewal);
    }

    @Override
    public void changeKey(UnaryOperator<ClusterKey> change) throws IOException {
        new ClusterKeyFile(node.keys())
                .change(key.orElseThrow(() -> new IOException("a dataserver has no cluster key")), change);
    }
}

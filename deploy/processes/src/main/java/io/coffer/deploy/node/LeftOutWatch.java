package io.coffer.deploy.node;

import io.coffer.common.config.HostPort;
import io.coffer.common.rpc.AuthorityProbe;
import io.coffer.common.rpc.NodeIdentity;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Tells whether a node has lost its metaservers because they have a later authority. It never waits. Thread-safe. */
final class LeftOutWatch implements BooleanSupplier {
    private static final Duration PAUSE = Duration.ofSeconds(10);

    private final BooleanSupplier hasLostContact;
    private final Supplier<NodeIdentity> identity;
    private final Supplier<List<HostPort>> metaservers;
    private long probedNanos = System.nanoTime() - PAUSE.toNanos();
    private volatile boolean isLeftOut;

    LeftOutWatch(
            BooleanSupplier hasLostContact, Supplier<NodeIdentity> identity, Supplier<List<HostPort>> metaservers) {
        this.hasLostContact = hasLostContact;
        this.identity = identity;
        this.metaservers = metaservers;
    }

    @Override
    public synchronized boolean getAsBoolean() {
        if (!hasLostContact.getAsBoolean()) {
            isLeftOut = false;
        } else if (!isLeftOut && System.nanoTime() - probedNanos >= PAUSE.toNanos()) {
            probedNanos = System.nanoTime();
            Thread.startVirtualThread(() -> isLeftOut =
                    AuthorityProbe.at(metaservers.get()).values().stream().anyMatch(identity.get()::isSupersededBy));
        }
        return isLeftOut;
    }
}

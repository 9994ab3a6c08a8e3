package io.coffer.deploy.node;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.deploy.config.StartException;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Registers a running dataserver again when the cluster map doesn't have it as it is, which happens when the metadata were restored from a backup. */
final class Presence implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Presence.class);
    private static final Duration LOOKS = Duration.ofSeconds(1);

    private final Node self;
    private final Supplier<ClusterMap> maps;
    private final Registering registering;
    private final Thread thread = Thread.ofVirtual().name("presence").unstarted(this::run);

    /** What the process did at its start. */
    @FunctionalInterface
    interface Registering {
        void run() throws StartException, InterruptedException;
    }

    private Presence(Node self, Supplier<ClusterMap> maps, Registering registering) {
        this.self = self;
        this.maps = maps;
        this.registering = registering;
    }

    /** Registers the process, and keeps it registered until this is closed. */
    static Presence register(Node self, Supplier<ClusterMap> maps, Registering registering)
            throws StartException, InterruptedException {
        registering.run();
        Presence presence = new Presence(self, maps, registering);
        presence.thread.start();
        return presence;
    }

    private void run() {
        long judged = maps.get().revision();
        try {
            while (true) {
                Thread.sleep(LOOKS);
                ClusterMap map = maps.get();
                if (map.revision() != judged && isForgottenBy(map)) {
                    registerAgain();
                }
                judged = map.revision();
            }
        } catch (InterruptedException e) {
            // closed
        }
    }

    private boolean isForgottenBy(ClusterMap map) {
        Node known = map.nodes().get(self.id());
        return known == null
                ? !map.removed().containsKey(self.id())
                : !known.address().equals(self.address());
    }

    private void registerAgain() throws InterruptedException {
        try {
            registering.run();
            LOG.info("registered again, because the cluster map didn't have this process");
        } catch (StartException e) {
            LOG.warn("the cluster map doesn't have this process: {}", e.getMessage());
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}

package io.coffer.deploy.node;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.concurrent.Signal;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Scheduler;
import io.coffer.deploy.config.StartException;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers a running dataserver again when its entry on the cluster map is missing or outdated, which happens after
 * the metadata are restored from a backup.
 */
final class Presence {
    private static final Logger LOG = LoggerFactory.getLogger(Presence.class);

    /** The interval of periodic checks. Each new map causes a check, so this is only a fallback. */
    private static final Duration LOOKS = Duration.ofMinutes(1);

    private final Node self;
    private final Supplier<ClusterMap> maps;
    private final Registering registering;

    /** The revision of the map that was checked last. Used by the job's thread. */
    private long checked;

    /** Repeats the registration that the process made at its start. */
    @FunctionalInterface
    interface Registering {
        void run() throws StartException, InterruptedException;
    }

    private Presence(Node self, Supplier<ClusterMap> maps, Registering registering) {
        this.self = self;
        this.maps = maps;
        this.registering = registering;
        this.checked = maps.get().revision();
    }

    /** Registers the process, and keeps it registered until the result is closed. */
    static Scheduler.Running register(
            Scheduler scheduler, Node self, Supplier<ClusterMap> maps, Signal mapChanged, Registering registering)
            throws StartException, InterruptedException {
        registering.run();
        Presence presence = new Presence(self, maps, registering);
        return scheduler.start(Job.every(JobKind.REGISTRATION, LOOKS, presence::check)
                .firstAfter(Duration.ZERO)
                .wokenBy(mapChanged)
                .abandonedAfter(Duration.ZERO));
    }

    private void check() throws InterruptedException {
        ClusterMap map = maps.get();
        if (map.revision() != checked && isForgottenBy(map)) {
            registerAgain();
        }
        checked = map.revision();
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
            LOG.info("registered again, because this process was missing from the cluster map");
        } catch (StartException e) {
            LOG.warn("this process is missing from the cluster map, and cannot register again: {}", e.getMessage());
        }
    }
}

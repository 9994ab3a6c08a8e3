package io.coffer.metaserver.background.volume;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.id.GroupId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.standin.ListStandIns;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.repair.RepairOutlook;
import io.coffer.common.repair.StandInBacklog;
import io.coffer.common.time.Ticker;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.background.step.Groups;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Monitors the repair of the whole cluster on the leader of the system group, for metrics and the log. One thread runs the steps. */
public final class RepairWatch implements Step, Measured {
    private static final Logger LOG = LoggerFactory.getLogger(RepairWatch.class);

    /** Most members that are behind after a restart lack nothing, so a repair is only logged once it has lasted this long. */
    private static final Duration FIRST_LINE_AFTER = Duration.ofSeconds(10);

    private static final Duration BETWEEN_LINES = Duration.ofMinutes(1);

    private final MetricSet metrics = new MetricSet();
    private final Calls calls;
    private final DiskStatuses statuses;
    private final Groups groups;
    private final Ticker ticker;
    private volatile @Nullable RepairOutlook last;

    private long nextLineNanos;
    private boolean logged;

    public RepairWatch(Calls calls, DiskStatuses statuses, Groups groups, Ticker ticker) {
        this.calls = calls;
        this.statuses = statuses;
        this.groups = groups;
        this.ticker = ticker;
        this.nextLineNanos = ticker.nanos() + FIRST_LINE_AFTER.toNanos();
        gauge(
                "coffer.cluster.repair.active",
                "1 while a volume member, chunk or temporarily replicated extent awaits repair, else 0",
                outlook -> outlook.state() == RepairOutlook.State.DONE ? 0 : 1);
        gauge(
                "coffer.cluster.repair.obstacles",
                "Obstacles to repair, which 'coffer admin repair status' lists",
                outlook -> outlook.obstacles().size());
        gauge(
                "coffer.cluster.repair.left.bytes",
                "Bytes that volume members still lack, counted or estimated",
                RepairOutlook::leftBytes);
        gauge(
                "coffer.cluster.repair.bytes.per.second",
                "The rate at which volume members are filled",
                RepairOutlook::bytesPerSecond);
        gauge(
                "coffer.cluster.repair.left.seconds",
                "The expected time until every volume member is complete; NaN if it is unknown",
                outlook -> outlook.secondsLeft().isPresent()
                        ? outlook.secondsLeft().getAsLong()
                        : Double.NaN);
        gauge(
                "coffer.standins.waiting",
                "Temporarily replicated extents that await erasure coding or a site",
                outlook -> outlook.standIns().waiting());
        gauge(
                "coffer.standins.waiting.bytes",
                "Bytes of the extents that await erasure coding or a site",
                outlook -> outlook.standIns().bytes());
    }

    /** Returns the last outlook; empty if this server is not the leader or the last poll failed. Any thread may call it. */
    Optional<RepairOutlook> outlook() {
        return Optional.ofNullable(last);
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }

    /** Declares a gauge that is NaN while there is no outlook. */
    private void gauge(String name, String description, ToDoubleFunction<RepairOutlook> value) {
        metrics.gauge(
                name, description, () -> outlook().map(value::applyAsDouble).orElse(Double.NaN));
    }

    @Override
    public Progress run() throws MetadataUnavailableException, RefusedException, InterruptedException {
        RepairOutlook now = null;
        try {
            now = groups.leads(GroupId.SYSTEM) ? look() : null;
        } finally {
            last = now;
        }
        log(now);
        return Progress.DONE;
    }

    private RepairOutlook look() throws MetadataUnavailableException, RefusedException, InterruptedException {
        ClusterMap map = calls.map();
        List<DiskStatus> disks = statuses.all(map);
        StandInBacklog standIns = StandInBacklog.NONE;
        for (GroupId group : groups.all()) {
            try {
                standIns = standIns.plus(calls.ask(group, new ListStandIns(null, 0)));
            } catch (MetadataUnavailableException e) {
                standIns = standIns.plusSilentGroup();
            }
        }
        return RepairOutlook.of(map, disks, standIns);
    }

    private void log(@Nullable RepairOutlook now) {
        long nanos = ticker.nanos();
        if (now == null || now.state() == RepairOutlook.State.DONE) {
            if (logged && now != null) {
                LOG.info("repair is done: all volume members are up to date");
            }
            logged = false;
            nextLineNanos = nanos + FIRST_LINE_AFTER.toNanos();
        } else if (nanos - nextLineNanos >= 0) {
            LOG.atLevel(now.state() == RepairOutlook.State.HELD_UP ? Level.WARN : Level.INFO)
                    .log("repair: {}", now.describe());
            logged = true;
            nextLineNanos = nanos + BETWEEN_LINES.toNanos();
        }
    }
}

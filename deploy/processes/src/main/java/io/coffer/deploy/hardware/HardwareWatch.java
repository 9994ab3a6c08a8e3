package io.coffer.deploy.hardware;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.Disk;
import io.coffer.common.hardware.Condition;
import io.coffer.common.hardware.Drive;
import io.coffer.common.hardware.DriveHealth;
import io.coffer.common.hardware.HardwareReport;
import io.coffer.common.hardware.HostHardware;
import io.coffer.common.hardware.Sensor;
import io.coffer.common.id.DiskId;
import io.coffer.common.io.SharedThreads;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** A dataserver's view of its host: the drives under its disks, and the readings of the hardware agent if one runs. Thread-safe. */
public final class HardwareWatch implements HostHardware, Measured {
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /** The age at which the agent's readings count as stale. The agent writes each minute, after up to three calls of a tool. */
    private static final Duration STALE_AFTER = Duration.ofMinutes(10);

    private final Supplier<List<DiskStatus>> disks;
    private final AgentFiles files;
    private final InstantSource clock;
    private final Sysfs sysfs;
    private final MetricSet metrics = new MetricSet();

    /** The drive of each disk. A failed disk keeps its entry, because its path leads to another drive once it is unmounted. */
    private final Map<DiskId, Drive> identified = new ConcurrentHashMap<>();

    /** These disks are identified again when they return, perhaps as another device. Guarded by this. */
    private final Set<DiskId> failed = new HashSet<>();

    /** Admits one LED request at a time, so that a slow LED occupies at most one of the threads that answer other nodes. */
    private final Semaphore switching = new Semaphore(1);

    private volatile HardwareReport report = HardwareReport.NONE;

    public HardwareWatch(Supplier<List<DiskStatus>> disks) {
        this(disks, AgentFiles.ofHost(), InstantSource.system());
    }

    HardwareWatch(Supplier<List<DiskStatus>> disks, AgentFiles files, InstantSource clock) {
        this.disks = disks;
        this.files = files;
        this.clock = clock;
        this.sysfs = new Sysfs(files.root());
        metrics.onScrape(this::measure);
    }

    public Job job() {
        return Job.every(JobKind.HARDWARE, INTERVAL, this::refresh)
                .firstAfter(Duration.ZERO)
                .abandonedAfter(Duration.ZERO);
    }

    synchronized void refresh() {
        for (DiskStatus disk : disks.get()) {
            if (disk.state() == Disk.State.FAILED) {
                failed.add(disk.disk());
            } else if (failed.remove(disk.disk())) {
                identified.remove(disk.disk());
            }
            identified.computeIfAbsent(disk.disk(), _ -> sysfs.under(disk.path()));
        }
        HardwareReport readings = readings();
        Map<DiskId, Drive> known = new HashMap<>(identified);
        known.values().removeIf(Drive.UNKNOWN::equals);
        // The kernel cuts the model of a SATA drive to 16 characters.
        known.replaceAll((_, drive) -> readings.healthOf(drive)
                .map(DriveHealth::drive)
                .filter(read -> read.serial().equals(drive.serial()))
                .map(read -> new Drive(drive.device(), read.model(), drive.serial(), drive.slot()))
                .orElse(drive));
        report = readings.withDisks(known);
    }

    private HardwareReport readings() {
        String problem;
        try {
            HardwareReport read = files.read();
            if (read.millis() == 0 || clock.millis() - read.millis() < STALE_AFTER.toMillis()) {
                return read;
            }
            problem = "the hardware agent has not reported since "
                    + Instant.ofEpochMilli(read.millis()).truncatedTo(ChronoUnit.SECONDS);
        } catch (IOException e) {
            problem = String.valueOf(e.getMessage());
        }
        return new HardwareReport(0, Map.of(), List.of(), List.of(), problem);
    }

    @Override
    public HardwareReport report() {
        return report;
    }

    @Override
    public void setLocateLed(String serial, boolean on) throws IOException {
        if (!switching.tryAcquire()) {
            throw new IOException("another LED of this host is being switched");
        }
        try {
            SharedThreads.avoid(() -> {
                LocateSocket.ask(files.socket(), serial, on);
                refresh();
                return report;
            });
        } finally {
            switching.release();
        }
    }

    private void measure(MetricSet now) {
        HardwareReport latest = report;
        for (DiskStatus status : disks.get()) {
            Drive drive = latest.disks().getOrDefault(status.disk(), Drive.UNKNOWN);
            DriveHealth health = latest.healthOf(drive).orElseGet(() -> DriveHealth.unknown(drive, ""));
            OptionalInt celsius = health.celsius();
            MetricSet disk = now.labelled("disk", status.disk().toString(), "path", status.path());
            disk.labelled("model", drive.model(), "serial", drive.serial(), "slot", drive.slot())
                    .gauge("coffer.disk.drive", "Always 1; the labels identify the drive under the disk", () -> 1);
            disk.gauge(
                    "coffer.disk.smart.condition",
                    "The health of the disk's drive: 0 unknown, 1 good, 2 warning, 3 failing",
                    () -> health.condition().toNumber());
            disk.gauge(
                    "coffer.disk.temperature.celsius",
                    "The temperature of the disk's drive; NaN if it is unknown",
                    () -> celsius.isPresent() ? celsius.getAsInt() : Double.NaN);
        }
        for (Condition condition : Condition.values()) {
            MetricSet some = now.labelled("condition", label(condition));
            long drives = latest.drives().stream()
                    .filter(one -> one.condition() == condition)
                    .count();
            some.gauge("coffer.hardware.drives", "Drives of the host, also those outside the store", () ->
                    (double) drives);
            for (Sensor.Kind kind : Sensor.Kind.values()) {
                long sensors = latest.sensors().stream()
                        .filter(one -> one.kind() == kind && one.condition() == condition)
                        .count();
                some.labelled("kind", label(kind))
                        .gauge("coffer.hardware.sensors", "Power supplies, fans and thermometers of the host", () ->
                                (double) sensors);
            }
        }
    }

    private static String label(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }
}

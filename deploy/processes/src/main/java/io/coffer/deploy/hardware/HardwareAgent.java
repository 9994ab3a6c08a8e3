package io.coffer.deploy.hardware;

import io.coffer.common.hardware.Drive;
import io.coffer.common.hardware.DriveHealth;
import io.coffer.common.hardware.HardwareReport;
import io.coffer.common.hardware.Sensor;
import io.coffer.common.io.Tool;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Scheduler;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.config.HardwareConfig;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The process {@code coffer hardware}, which runs the tools that need root. It has no key of the store and opens none of its files. Drives,
 * sensors and LEDs have a thread each, and no tool runs while the lock of the readings is held.
 */
public final class HardwareAgent implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(HardwareAgent.class);

    /** The interval of sensor readings. The file of readings is written this often too, which shows a dataserver that the agent runs. */
    private static final Duration SENSOR_INTERVAL = Duration.ofMinutes(1);

    /**
     * The time limit for switching an LED. It is short, because an operator waits for the answer through calls that
     * have limits of their own.
     */
    private static final Duration LED_LIMIT = Duration.ofSeconds(6);

    /** Management controllers often miss a request, so their last readings count until this many have failed in a row. */
    private static final int FAILURES_TO_REPORT = 3;

    private final AgentFiles files;
    private final InstantSource clock;
    private final Sysfs sysfs;
    private final Smartctl smartctl;
    private final Tool ledctl;
    private final @Nullable SensorSource source;
    private final Set<String> located = new HashSet<>();
    private List<DriveHealth> drives;
    private List<Sensor> sensors = List.of();
    private String driveProblem = "";
    private String sensorProblem = "";
    private int failures;
    private Closeable running = () -> {};

    HardwareAgent(HardwareConfig config, AgentFiles files, InstantSource clock) throws IOException {
        this.files = files;
        this.clock = clock;
        this.sysfs = new Sysfs(files.root());
        this.smartctl = new Smartctl(new Tool(config.smartctl(), config.timeout()), sysfs, clock);
        this.ledctl = new Tool(config.ledctl(), LED_LIMIT);
        Files.createDirectories(files.directory());
        if (!config.redfish().address().isEmpty()) {
            this.source = new Redfish(config.redfish(), config.timeout());
        } else {
            this.source =
                    config.ipmitool().isEmpty() ? null : new Ipmitool(new Tool(config.ipmitool(), config.timeout()));
        }
        this.drives = earlierDrives(files);
        drives.stream()
                .filter(DriveHealth::located)
                .forEach(one -> located.add(one.drive().serial()));
    }

    private static List<DriveHealth> earlierDrives(AgentFiles files) {
        try {
            return files.read().drives();
        } catch (IOException e) {
            LOG.warn(
                    "earlier defect counts are unavailable, so their growth is measured from now on: {}",
                    e.getMessage());
            return List.of();
        }
    }

    public static HardwareAgent start(HardwareConfig config) throws IOException {
        HardwareAgent agent = new HardwareAgent(config, AgentFiles.ofHost(), InstantSource.system());
        agent.startJobs(config.smartInterval());
        return agent;
    }

    private void startJobs(Duration smartInterval) throws IOException {
        FileChannel lock = FileChannel.open(
                files.directory().resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        running = lock;
        if (lock.tryLock() == null) {
            close();
            throw new IOException("another hardware agent uses " + files.directory());
        }
        LocateSocket socket = new LocateSocket(files.socket());
        Scheduler.Running jobs = new Scheduler(Ticker.SYSTEM, WallClock.SYSTEM)
                .start(
                        Job.every(JobKind.HARDWARE, smartInterval, this::readDrives)
                                .firstAfter(Duration.ZERO),
                        Job.every(JobKind.HARDWARE, SENSOR_INTERVAL, this::readSensors)
                                .firstAfter(Duration.ZERO),
                        Job.every(JobKind.HARDWARE, Duration.ofMillis(100), () -> socket.serve(this::setLocateLed)));
        running = () -> {
            try (lock;
                    socket) {
                jobs.close();
            }
        };
    }

    void readDrives() throws IOException, InterruptedException {
        List<DriveHealth> earlier;
        synchronized (this) {
            earlier = drives;
        }
        List<DriveHealth> read = smartctl.read(earlier);
        for (DriveHealth health : read) {
            if (earlier.stream()
                    .noneMatch(old -> old.drive().isSame(health.drive()) && old.condition() == health.condition())) {
                LOG.info(
                        "drive {} ({}) is {} {}",
                        health.drive().device(),
                        health.drive().describe(),
                        health.condition(),
                        health.reason());
            }
        }
        String problem = read.isEmpty() ? "the hardware agent finds no drive: " + smartctl.explainNoDrives() : "";
        synchronized (this) {
            if (!problem.isEmpty() && !problem.equals(driveProblem)) {
                LOG.warn("{}", problem);
            }
            driveProblem = problem;
            drives = read;
            publish();
        }
    }

    void readSensors() throws IOException, InterruptedException {
        List<Sensor> read = List.of();
        String failure = "";
        try {
            if (source != null) {
                read = source.read();
                failure = read.isEmpty() ? "the management controller lists none" : "";
            }
        } catch (IOException e) {
            failure = String.valueOf(e.getMessage());
        }
        synchronized (this) {
            failures = failure.isEmpty() ? 0 : failures + 1;
            if (failures == 0 || failures >= FAILURES_TO_REPORT || sensors.isEmpty()) {
                String next = failure.isEmpty() ? "" : "the sensors cannot be read: " + failure;
                if (!next.isEmpty() && sensorProblem.isEmpty()) {
                    LOG.warn("{}", next);
                }
                sensors = read;
                sensorProblem = next;
            }
            publish();
        }
    }

    /** Switches a drive's locate LED. The caller's text only selects one of the kernel's drives, and never reaches a command line. */
    void setLocateLed(String serial, boolean on) throws IOException, InterruptedException {
        List<Drive> found = sysfs.drives().stream()
                .filter(one -> !serial.isEmpty() && one.serial().equals(serial))
                .toList();
        if (found.isEmpty()) {
            throw new IOException(
                    "the host has no SATA, SAS or NVMe drive with this serial number, so it is virtual or gone");
        }
        if (found.stream()
                        .map(Drive::slot)
                        .filter(slot -> !slot.isEmpty())
                        .distinct()
                        .count()
                > 1) {
            throw new IOException("drives in several slots have this serial number");
        }
        Drive drive = found.getFirst();
        ledctl.require(List.of(
                "--listed-only", "--log=/dev/null", (on ? "locate" : "locate_off") + "=/dev/" + drive.device()));
        LOG.info("the locate LED of {} ({}) is {}", drive.device(), drive.describe(), on ? "on" : "off");
        synchronized (this) {
            if (on) {
                located.add(serial);
            } else {
                located.remove(serial);
            }
            publish();
        }
    }

    private void publish() throws IOException {
        List<DriveHealth> shown = drives.stream()
                .map(health ->
                        health.withLocated(located.contains(health.drive().serial())))
                .toList();
        String problem = Stream.of(driveProblem, sensorProblem)
                .filter(one -> !one.isEmpty())
                .collect(Collectors.joining("; "));
        files.write(new HardwareReport(clock.millis(), Map.of(), shown, sensors, problem));
    }

    @Override
    public void close() throws IOException {
        running.close();
        if (source instanceof Redfish redfish) {
            redfish.close();
        }
    }
}

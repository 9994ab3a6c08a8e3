package io.coffer.gateway.feature.health;

import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.hardware.Condition;
import io.coffer.common.hardware.Drive;
import io.coffer.common.hardware.DriveHealth;
import io.coffer.common.hardware.HardwareReport;
import io.coffer.common.hardware.Sensor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The alarms that follow from the readings of the hardware agents. */
final class HostAlarms {
    private HostAlarms() {}

    static List<Alarm> of(Findings found) {
        List<Alarm> alarms = new ArrayList<>();
        for (Node node : found.map().nodes().values()) {
            HardwareReport report = found.hardware().getOrDefault(node.id(), HardwareReport.NONE);
            report.drives().stream()
                    .filter(health -> health.condition().needsAttention())
                    .forEach(health -> drive(found, node, report, health).ifPresent(alarms::add));
            report.sensors().stream()
                    .filter(sensor -> sensor.condition().needsAttention())
                    .forEach(sensor -> alarms.add(sensor(node, sensor)));
            if (!report.problem().isEmpty()) {
                alarms.add(AlarmKind.HARDWARE_UNMONITORED
                        .of(
                                Wording.of(node),
                                Wording.sentence(report.problem()),
                                "Check coffer-hardware.service on that host.")
                        .at(node));
            }
        }
        return alarms;
    }

    /** A disk that has failed has its own alarm. */
    private static Optional<Alarm> drive(Findings found, Node node, HardwareReport report, DriveHealth health) {
        Drive drive = health.drive();
        String problem = "SMART warns of the drive (" + drive.describe() + "): " + health.reason() + ".";
        Optional<Disk> used = found.disks().stream()
                .filter(disk ->
                        report.disks().getOrDefault(disk.id(), Drive.UNKNOWN).isSame(drive))
                .min(Comparator.comparing(disk -> disk.state() == Disk.State.FAILED));
        if (used.isEmpty()) {
            return Optional.of(AlarmKind.DISK_FAILING
                    .of(drive.device() + " on " + Wording.of(node), problem, "Find out its use, and replace it.")
                    .at(node));
        }
        String remedy = health.condition() == Condition.FAILING
                ? "Put in a new drive now, and run 'coffer disk add --format SERIAL --replace DISK' on its host. Until you have one, drain the disk with 'coffer admin disk drain DISK'."
                : "Plan its replacement, and drain it if it gets worse.";
        return used.filter(disk -> disk.state() != Disk.State.FAILED)
                .map(disk -> AlarmKind.DISK_FAILING
                        .of(Wording.of(found.map(), disk), problem, remedy)
                        .at(disk));
    }

    private static Alarm sensor(Node node, Sensor sensor) {
        String problem = "The management controller reports %s%s."
                .formatted(
                        sensor.condition() == Condition.FAILING ? "a critical state" : "a warning",
                        sensor.reading().isEmpty() ? "" : " (" + sensor.reading() + ")");
        String remedy = switch (sensor.kind()) {
            case POWER_SUPPLY -> "Check the power cables and their circuits, and replace a broken power supply.";
            case FAN -> "Replace the fan.";
            case TEMPERATURE -> "Check the cooling of the room, the airflow and the fans.";
        };
        return AlarmKind.CHASSIS_FAULT
                .of(sensor.name() + " on " + Wording.of(node), problem, remedy)
                .at(node);
    }
}

package io.coffer.common.hardware;

import com.google.protobuf.InvalidProtocolBufferException;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.DiskId;
import io.coffer.proto.rpc.HardwareMessages;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The hardware of one host. See docs/internals/formats/hardware.md.
 *
 * @param millis the time at which the hardware agent wrote its readings; 0 without an agent
 * @param disks the drive under each disk of the dataserver, which is known without an agent
 * @param drives all drives of the host, also those without a disk of the store
 * @param problem the reason why expected readings are missing, as a clause; empty if none are
 * @param unusable the configured paths that the dataserver cannot use, each with the cause
 */
public record HardwareReport(
        long millis,
        Map<DiskId, Drive> disks,
        List<DriveHealth> drives,
        List<Sensor> sensors,
        String problem,
        Map<String, String> unusable) {
    public static final HardwareReport NONE = new HardwareReport(0, Map.of(), List.of(), List.of(), "");

    /** The most drives, and the most sensors, in a report. The limit keeps a report within one frame. */
    public static final int MAX_ITEMS = 1000;

    public HardwareReport {
        disks = Map.copyOf(disks);
        drives = drives.stream().limit(MAX_ITEMS).toList();
        sensors = sensors.stream().limit(MAX_ITEMS).toList();
        problem = DeviceText.of(problem, DeviceText.SENTENCE_CHARS);
        Map<String, String> causes = new TreeMap<>();
        unusable.forEach((path, cause) -> causes.put(path, DeviceText.of(cause, DeviceText.SENTENCE_CHARS)));
        unusable = Collections.unmodifiableMap(causes);
    }

    /** The readings of a hardware agent, which knows no configured paths. */
    public HardwareReport(
            long millis, Map<DiskId, Drive> disks, List<DriveHealth> drives, List<Sensor> sensors, String problem) {
        this(millis, disks, drives, sensors, problem, Map.of());
    }

    public HardwareReport withUnusable(Map<String, String> other) {
        return new HardwareReport(millis, disks, drives, sensors, problem, other);
    }

    public HardwareReport withDisks(Map<DiskId, Drive> other) {
        return new HardwareReport(millis, other, drives, sensors, problem, unusable);
    }

    public Optional<DriveHealth> healthOf(Drive drive) {
        return drives.stream().filter(health -> health.drive().isSame(drive)).findFirst();
    }

    public HardwareMessages.HardwareReport toMessage() {
        HardwareMessages.HardwareReport.Builder m =
                HardwareMessages.HardwareReport.newBuilder().setMillis(millis).setProblem(problem);
        disks.entrySet().stream()
                .sorted(Comparator.comparing(disk -> disk.getKey().toString()))
                .forEach(disk -> m.addDisks(HardwareMessages.HardwareReport.DiskDrive.newBuilder()
                        .setDisk(IdCodec.encode(disk.getKey()))
                        .setDrive(disk.getValue().toMessage())));
        drives.forEach(drive -> m.addDrives(drive.toMessage()));
        sensors.forEach(sensor -> m.addSensors(sensor.toMessage()));
        unusable.forEach((path, cause) -> m.addUnusableBuilder().setPath(path).setCause(cause));
        return m.build();
    }

    public static HardwareReport fromMessage(HardwareMessages.HardwareReport m) {
        Map<DiskId, Drive> disks = new HashMap<>();
        m.getDisksList().forEach(disk -> disks.put(IdCodec.disk(disk.getDisk()), Drive.fromMessage(disk.getDrive())));
        Map<String, String> unusable = new HashMap<>();
        m.getUnusableList().forEach(one -> unusable.put(one.getPath(), one.getCause()));
        return new HardwareReport(
                m.getMillis(),
                disks,
                m.getDrivesList().stream().map(DriveHealth::fromMessage).toList(),
                m.getSensorsList().stream()
                        .flatMap(sensor -> Sensor.fromMessage(sensor).stream())
                        .toList(),
                m.getProblem(),
                unusable);
    }

    public ByteBuffer encode() {
        return ByteBuffer.wrap(toMessage().toByteArray());
    }

    /** @throws IllegalArgumentException if the bytes are no report */
    public static HardwareReport decode(ByteBuffer bytes) {
        try {
            return fromMessage(HardwareMessages.HardwareReport.parseFrom(bytes));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("the hardware report is damaged", e);
        }
    }
}

package io.coffer.common.hardware;

import io.coffer.proto.rpc.HardwareMessages;
import java.util.Arrays;
import java.util.Optional;

/**
 * A power supply, fan or thermometer, as the host's management controller (BMC) judges it.
 *
 * @param reading a value with its unit, or a state in words; it may be empty
 */
public record Sensor(Kind kind, String name, Condition condition, String reading) {
    /** The kinds of sensor. Their names appear in the admin API and in metrics. */
    public enum Kind {
        POWER_SUPPLY,
        FAN,
        TEMPERATURE
    }

    public Sensor {
        name = DeviceText.of(name, DeviceText.NAME_CHARS);
        reading = DeviceText.of(reading, DeviceText.NAME_CHARS);
    }

    HardwareMessages.Sensor toMessage() {
        return HardwareMessages.Sensor.newBuilder()
                .setKind(kind.name())
                .setName(name)
                .setCondition(condition.toMessage())
                .setReading(reading)
                .build();
    }

    /** Decodes a sensor; empty if its kind was added by a later release. */
    static Optional<Sensor> fromMessage(HardwareMessages.Sensor m) {
        return Arrays.stream(Kind.values())
                .filter(kind -> kind.name().equals(m.getKind()))
                .findFirst()
                .map(kind -> new Sensor(kind, m.getName(), Condition.fromMessage(m.getCondition()), m.getReading()));
    }
}

package io.coffer.common.hardware;

import io.coffer.proto.rpc.HardwareMessages;
import java.util.List;
import java.util.OptionalInt;

/**
 * The health of a drive according to SMART.
 *
 * @param reason the cause of any condition but {@code GOOD}, as a clause
 * @param readMillis the time of the last successful reading; 0 if there was none
 * @param located whether its locate LED was last turned on
 */
public record DriveHealth(
        Drive drive,
        Condition condition,
        String reason,
        long readMillis,
        OptionalInt celsius,
        List<Counter> counters,
        boolean located) {
    /**
     * A count of defects, whose growth is a warning.
     *
     * @param before the value before its recent growth
     * @param grewMillis the time of its last growth; 0 if it has never grown
     */
    public record Counter(String name, long value, long before, long grewMillis) {}

    public DriveHealth {
        reason = DeviceText.of(reason, DeviceText.SENTENCE_CHARS);
        counters = List.copyOf(counters);
    }

    public static DriveHealth unknown(Drive drive, String reason) {
        return new DriveHealth(drive, Condition.UNKNOWN, reason, 0, OptionalInt.empty(), List.of(), false);
    }

    public DriveHealth withLocated(boolean on) {
        return new DriveHealth(drive, condition, reason, readMillis, celsius, counters, on);
    }

    HardwareMessages.DriveHealth toMessage() {
        HardwareMessages.DriveHealth.Builder m = HardwareMessages.DriveHealth.newBuilder()
                .setDrive(drive.toMessage())
                .setCondition(condition.toMessage())
                .setReason(reason)
                .setReadMillis(readMillis)
                .setLocated(located);
        celsius.ifPresent(m::setCelsius);
        for (Counter counter : counters) {
            m.addCounters(HardwareMessages.DriveHealth.Counter.newBuilder()
                    .setName(counter.name)
                    .setValue(counter.value)
                    .setBefore(counter.before)
                    .setGrewMillis(counter.grewMillis));
        }
        return m.build();
    }

    static DriveHealth fromMessage(HardwareMessages.DriveHealth m) {
        return new DriveHealth(
                Drive.fromMessage(m.getDrive()),
                Condition.fromMessage(m.getCondition()),
                m.getReason(),
                m.getReadMillis(),
                m.hasCelsius() ? OptionalInt.of(m.getCelsius()) : OptionalInt.empty(),
                m.getCountersList().stream()
                        .map(one -> new Counter(one.getName(), one.getValue(), one.getBefore(), one.getGrewMillis()))
                        .toList(),
                m.getLocated());
    }
}

package io.coffer.deploy.hardware;

import io.coffer.common.hardware.Condition;
import io.coffer.common.hardware.Sensor;
import io.coffer.common.io.Tool;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Reads the sensors of the local management controller with {@code ipmitool}. */
final class Ipmitool implements SensorSource {
    /** Matches the readings that mean a failure. The status of a discrete sensor is always {@code ok}, so only its text shows a fault. */
    private static final Pattern FAILED = Pattern.compile(
            "(?i)failure detected|ac lost|out-of-range|config(uration)? error|insufficient|transition to (critical|non-recoverable)");

    private static final Pattern DEGRADED = Pattern.compile(
            "(?i)predictive failure(?! deasserted)|redundancy (lost|degraded)|non-redundant|transition to (non-critical|degraded)");

    private final Tool tool;

    Ipmitool(Tool tool) {
        this.tool = tool;
    }

    @Override
    public List<Sensor> read() throws IOException, InterruptedException {
        List<Sensor> sensors = new ArrayList<>();
        for (Sensor.Kind kind : Sensor.Kind.values()) {
            String type = switch (kind) {
                case POWER_SUPPLY -> "Power Supply";
                case FAN -> "Fan";
                case TEMPERATURE -> "Temperature";
            };
            sensors.addAll(parse(kind, tool.require(List.of("sdr", "type", type))));
        }
        return sensors;
    }

    /** A line has a name, an id, a status, an entity and a reading. The status {@code ns} marks an empty or disabled position. */
    private static List<Sensor> parse(Sensor.Kind kind, String output) {
        List<String[]> rows = output.lines()
                .map(line -> line.strip().split("\\s*\\|\\s*", -1))
                .filter(row -> row.length == 5 && !row[2].equals("ns"))
                .toList();
        List<Sensor> sensors = new ArrayList<>();
        for (String[] row : rows) {
            boolean ambiguous =
                    rows.stream().filter(other -> other[0].equals(row[0])).count() > 1;
            sensors.add(new Sensor(
                    kind,
                    ambiguous ? row[0] + " " + row[3] : row[0],
                    condition(row[2], row[4]),
                    row[4].replace("degrees C", "°C")));
        }
        return sensors;
    }

    private static Condition condition(String status, String reading) {
        if (status.matches("[lu]?(cr|nr)") || FAILED.matcher(reading).find()) {
            return Condition.FAILING;
        }
        if (status.matches("[lu]?nc") || DEGRADED.matcher(reading).find()) {
            return Condition.WARNING;
        }
        return status.equals("ok") && !reading.isEmpty() ? Condition.GOOD : Condition.UNKNOWN;
    }
}

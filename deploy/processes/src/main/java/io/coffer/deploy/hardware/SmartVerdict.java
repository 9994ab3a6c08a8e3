package io.coffer.deploy.hardware;

import io.coffer.common.hardware.Condition;
import io.coffer.common.hardware.Drive;
import io.coffer.common.hardware.DriveHealth;
import io.coffer.common.hardware.DriveHealth.Counter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Judges a drive by the output of {@code smartctl --json} and its earlier readings. Only counts of defects are used, because vendors pack
 * several numbers into the raw values of other attributes, such as Seagate's error rates.
 */
final class SmartVerdict {
    /** A warning about a count ends when it has not grown for this time. */
    private static final Duration RECENT = Duration.ofDays(7);

    private static final int WORN_PERCENT = 90;
    private static final int SPARE_MARGIN_PERCENT = 10;
    private static final String PENDING = "pending sectors";
    private static final Pattern LEADING_NUMBER = Pattern.compile("\\d{1,18}");
    private static final Pattern ASLEEP = Pattern.compile("Device is in (STANDBY|SLEEP)");

    /** Some SSDs use these numbers for other purposes, so the name must fit too. */
    private static final List<Attribute> ATTRIBUTES = List.of(
            new Attribute(5, "Realloc", "reallocated sectors"),
            new Attribute(187, "Uncorrect", "uncorrectable errors"),
            new Attribute(197, "Pending_Sector", PENDING),
            new Attribute(198, "Uncorrect", "uncorrectable sectors"));

    /** The bits of NVMe's critical warning, from the lowest. */
    private static final List<String> NVME_WARNINGS = List.of(
            "its spare capacity is below the threshold",
            "its temperature is outside the limits",
            "its reliability is degraded",
            "it has become read-only",
            "its protection against power loss has failed",
            "its persistent memory is unreliable");

    private static final int NVME_TEMPERATURE_BIT = 1;

    private record Attribute(int id, String namePart, String counter) {}

    private final List<String> failures = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    private SmartVerdict() {}

    /** @param listed the drive as the kernel knows it */
    static DriveHealth of(Drive listed, JsonNode answer, List<DriveHealth> earlier, long nowMillis) {
        String model = answer.path("model_name")
                .asString(answer.path("scsi_model_name").asString(""));
        Drive drive = new Drive(
                listed.device(),
                model.isBlank() ? listed.model() : model,
                listed.serial().isEmpty() ? answer.path("serial_number").asString("") : listed.serial(),
                listed.slot());
        JsonNode passed = answer.path("smart_status").path("passed");
        JsonNode nvme = answer.path("nvme_smart_health_information_log");
        Map<String, Long> counts = counts(answer);
        if (!passed.isBoolean() && !nvme.isObject() && counts.isEmpty()) {
            return unread(drive, whyUnread(answer), earlier);
        }
        SmartVerdict verdict = new SmartVerdict();
        if (nvme.isObject()) {
            verdict.judgeNvme(nvme);
        } else if (!passed.asBoolean(true)) {
            verdict.failures.add("it predicts its own failure");
        }
        verdict.judgeWear(nvme.path("percentage_used")
                .asInt(answer.path("scsi_percentage_used_endurance_indicator").asInt(0)));
        DriveHealth last = last(drive, earlier);
        Map<String, Counter> counters = new LinkedHashMap<>();
        last.counters().forEach(counter -> counters.put(counter.name(), counter));
        counts.forEach((name, value) ->
                counters.merge(name, new Counter(name, value, value, 0), (old, _) -> advance(old, value, nowMillis)));
        counters.values().forEach(counter -> verdict.judgeCounter(counter, nowMillis));
        // A drive without a thermometer reports 0.
        int celsius = answer.path("temperature").path("current").asInt(0);
        List<String> reasons = new ArrayList<>(verdict.failures);
        reasons.addAll(verdict.warnings);
        return new DriveHealth(
                drive,
                reasons.isEmpty() ? Condition.GOOD : verdict.failures.isEmpty() ? Condition.WARNING : Condition.FAILING,
                String.join("; ", reasons),
                nowMillis,
                celsius == 0 ? OptionalInt.empty() : OptionalInt.of(celsius),
                List.copyOf(counters.values()),
                false);
    }

    /** A drive that cannot be read keeps its identity and its counts. It also keeps a warning, because a dying drive often stops answering. */
    static DriveHealth unread(Drive listed, String why, List<DriveHealth> earlier) {
        DriveHealth last = last(listed, earlier);
        boolean warned = last.condition().needsAttention();
        return new DriveHealth(
                new Drive(listed.device(), last.drive().model(), last.drive().serial(), listed.slot()),
                warned ? last.condition() : Condition.UNKNOWN,
                warned ? last.reason() : why,
                last.readMillis(),
                OptionalInt.empty(),
                last.counters(),
                false);
    }

    private static DriveHealth last(Drive drive, List<DriveHealth> earlier) {
        return earlier.stream()
                .filter(health -> health.drive().isSame(drive))
                .filter(health ->
                        health.drive().serial().length() >= drive.serial().length())
                .findFirst()
                .orElseGet(() -> DriveHealth.unknown(drive, ""));
    }

    private static String whyUnread(JsonNode answer) {
        String message = answer.at("/smartctl/messages/0/string").asString("");
        if (ASLEEP.matcher(message).find()) {
            return "it is asleep, and is not woken";
        }
        return message.isEmpty() ? "it reports no SMART data" : "smartctl: " + message;
    }

    private static Map<String, Long> counts(JsonNode answer) {
        Map<String, Long> counts = new LinkedHashMap<>();
        for (JsonNode row : answer.at("/ata_smart_attributes/table")) {
            // The raw string begins with the count itself, whereas the raw value may pack several numbers.
            Matcher number = LEADING_NUMBER.matcher(row.at("/raw/string").asString(""));
            for (Attribute known : ATTRIBUTES) {
                if (row.path("id").asInt(0) == known.id
                        && row.path("name").asString("").contains(known.namePart)
                        && number.lookingAt()) {
                    counts.put(known.counter, Long.parseLong(number.group()));
                }
            }
        }
        add(counts, "defective blocks", answer.path("scsi_grown_defect_list"));
        for (JsonNode direction : answer.path("scsi_error_counter_log")) {
            add(counts, "uncorrectable errors", direction.path("total_uncorrected_errors"));
        }
        add(counts, "media errors", answer.at("/nvme_smart_health_information_log/media_errors"));
        return counts;
    }

    private static void add(Map<String, Long> counts, String name, JsonNode value) {
        if (value.isIntegralNumber() && value.canConvertToLong()) {
            counts.merge(name, value.asLong(), Long::sum);
        }
    }

    private static Counter advance(Counter old, long value, long nowMillis) {
        return value <= old.value()
                ? new Counter(old.name(), value, Math.min(old.before(), value), old.grewMillis())
                : new Counter(old.name(), value, hasGrown(old, nowMillis) ? old.before() : old.value(), nowMillis);
    }

    private static boolean hasGrown(Counter counter, long nowMillis) {
        return counter.value() > counter.before() && nowMillis - counter.grewMillis() < RECENT.toMillis();
    }

    private void judgeCounter(Counter counter, long nowMillis) {
        if (hasGrown(counter, nowMillis)) {
            warnings.add("its " + counter.name() + " have grown from " + counter.before() + " to " + counter.value());
        } else if (counter.name().equals(PENDING) && counter.value() > 0) {
            warnings.add("its count of pending sectors is " + counter.value());
        }
    }

    private void judgeNvme(JsonNode log) {
        int bits = log.path("critical_warning").asInt(0);
        for (int bit = 0; bit < Byte.SIZE; bit++) {
            if ((bits >> bit & 1) != 0) {
                (bit == NVME_TEMPERATURE_BIT ? warnings : failures)
                        .add(bit < NVME_WARNINGS.size() ? NVME_WARNINGS.get(bit) : "it reports a critical warning");
            }
        }
        int spare = log.path("available_spare").asInt(100);
        int threshold = log.path("available_spare_threshold").asInt(0);
        if (spare < 100 && threshold > 0 && spare <= threshold + SPARE_MARGIN_PERCENT) {
            warnings.add(spare + "% of its spare capacity is left");
        }
    }

    private void judgeWear(int percent) {
        if (percent >= WORN_PERCENT) {
            warnings.add("it has used " + percent + "% of its rated endurance");
        }
    }
}

package io.coffer.deploy.cli.bench;

import io.coffer.common.hardware.HardDiskModel;
import io.coffer.deploy.cli.bench.DiskProbe.Figures;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Formatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/** Compares measured disks with the modelled one. */
record DiskReport(List<Row> disks) implements Report {
    static final Figures MODEL = new Figures(
            HardDiskModel.BYTES_PER_SECOND / 1e6,
            HardDiskModel.BYTES_PER_SECOND / 1e6,
            HardDiskModel.SEEK.toNanos() / 1e6,
            HardDiskModel.FLUSH.toNanos() / 1e6);

    /** A disk that answers faster than this is not a hard disk, because no platter turns that fast. */
    private static final double MECHANICAL_MILLIS = 1;

    private static final double MIN_SHARE_TOGETHER = 0.8;

    record Row(String path, Figures alone, Figures together) {
        boolean seeks() {
            return alone.seekMillis() >= MECHANICAL_MILLIS;
        }

        /** A workload mixes the four costs, so it gains at least the worst of their ratios. */
        double factor() {
            return Math.min(
                    Math.min(
                            together.writeMbPerSecond() / MODEL.writeMbPerSecond(),
                            together.readMbPerSecond() / MODEL.readMbPerSecond()),
                    Math.min(MODEL.seekMillis() / together.seekMillis(), MODEL.flushMillis() / together.flushMillis()));
        }
    }

    /** Every disk gets its share of the data, so the slowest one sets the pace. */
    private Optional<Row> slowestHardDisk() {
        return disks.stream().filter(Row::seeks).min(Comparator.comparingDouble(Row::factor));
    }

    private double shareTogether(ToDoubleFunction<Figures> rate) {
        return disks.stream()
                .mapToDouble(disk -> rate.applyAsDouble(disk.together) / rate.applyAsDouble(disk.alone))
                .average()
                .orElse(1);
    }

    private List<String> findings() {
        List<String> findings = new ArrayList<>();
        double share = Math.min(shareTogether(Figures::writeMbPerSecond), shareTogether(Figures::readMbPerSecond));
        if (share < MIN_SHARE_TOGETHER) {
            findings.add(
                    "Together the disks reach only %d %% of their rates alone. Check the controller, its slot and its cables."
                            .formatted(Math.round(100 * share)));
        }
        for (Row disk : disks) {
            if (!disk.seeks()) {
                findings.add(disk.path
                        + " answers like flash or a cache, so the model of a hard disk does not apply to it.");
            } else if (disk.alone.flushMillis() < MECHANICAL_MILLIS) {
                findings.add(disk.path
                        + " flushes faster than a platter turns. Make sure that its cache survives a power cut.");
            }
        }
        return findings;
    }

    @Override
    public Map<String, Object> toMap() {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("workload", "disks");
        map.put("model", MODEL);
        map.put("disks", disks);
        slowestHardDisk().ifPresent(disk -> map.put("factor", Math.round(disk.factor() * 100) / 100.0));
        map.put("findings", findings());
        return map;
    }

    @Override
    public String toText() {
        Formatter out = new Formatter(Locale.ROOT);
        out.format("WRITE MB/s  READ MB/s  SEEK ms  FLUSH ms  DISK%n");
        line(out, MODEL, "the model");
        disks.forEach(disk -> line(out, disk.alone, disk.path));
        if (disks.size() > 1) {
            disks.forEach(disk -> line(out, disk.together, disk.path + ", with all others"));
        }
        out.format("%n");
        findings().forEach(finding -> out.format("%s%n", finding));
        slowestHardDisk()
                .ifPresent(disk -> out.format(
                        "The slowest hard disk is %s, whose worst figure is %.2f times as good as the model's.%n"
                                + "Multiply the disks' rates in docs/deploy/sizing.md by that factor. If it is below 1, divide the rebuild times by it.%n",
                        disk.path, disk.factor()));
        return out.toString();
    }

    private static void line(Formatter out, Figures figures, String name) {
        out.format(
                "%10.0f %10.0f %8.2f %9.2f  %s%n",
                figures.writeMbPerSecond(),
                figures.readMbPerSecond(),
                figures.seekMillis(),
                figures.flushMillis(),
                name);
    }
}

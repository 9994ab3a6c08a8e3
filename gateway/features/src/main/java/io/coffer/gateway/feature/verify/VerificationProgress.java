package io.coffer.gateway.feature.verify;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The position and the results of one share of a background verification. They are stored together, so a repeated page counts once. The names of
 * the components are stored too.
 *
 * @param next the place from which further work is listed; null after the last
 * @param begun the unfinished objects and disks before that place
 * @param objects the worst of the affected objects
 * @param truncated whether findings were dropped for lack of room
 */
record VerificationProgress(
        long run,
        @Nullable Cursor next,
        List<Cursor> begun,
        Map<Report.Count, Long> counts,
        List<Report.Affected> objects,
        List<Report.DiskFinding> disks,
        boolean truncated) {
    /** For each of the two lists of findings. A named value has at most 256 KiB. */
    private static final int FINDINGS_BYTES = 48 << 10;

    static final Comparator<Report.Affected> WORST_FIRST =
            Comparator.comparing(affected -> affected.damage().worst().verdict(), Comparator.reverseOrder());

    static VerificationProgress first(Verification run) {
        return new VerificationProgress(
                run.start().run(), run.start(), List.of(), Map.of(), List.of(), List.of(), false);
    }

    boolean finished() {
        return next == null && begun.isEmpty();
    }

    VerificationProgress after(List<Report> reports, @Nullable Cursor place, List<Cursor> unfinished) {
        Map<Report.Count, Long> sums = new TreeMap<>(counts);
        List<Report.Affected> affected = new ArrayList<>(objects);
        List<Report.DiskFinding> found = new ArrayList<>(disks);
        for (Report report : reports) {
            for (Report.Count count : Report.Count.values()) {
                sums.merge(count, report.count(count), Long::sum);
            }
            affected.addAll(report.affected());
            found.addAll(report.disks());
        }
        affected.sort(WORST_FIRST);
        // The order of the names puts the harmless YOUNG last.
        Map<String, Report.DiskFinding> byDisk = new TreeMap<>();
        found.forEach(finding -> byDisk.merge(finding.kind() + finding.diskId(), finding, VerificationProgress::sum));
        List<Report.Affected> keptObjects = fitting(affected);
        List<Report.DiskFinding> keptDisks = fitting(byDisk.values());
        return new VerificationProgress(
                run,
                place,
                unfinished,
                sums,
                keptObjects,
                keptDisks,
                truncated || keptObjects.size() < affected.size() || keptDisks.size() < byDisk.size());
    }

    private static Report.DiskFinding sum(Report.DiskFinding one, Report.DiskFinding more) {
        return new Report.DiskFinding(
                one.kind(),
                one.node(),
                one.diskId(),
                one.path(),
                one.chunks() + more.chunks(),
                one.bytes() + more.bytes(),
                one.extentIds());
    }

    private static <T> List<T> fitting(Collection<T> findings) {
        List<T> kept = new ArrayList<>();
        int bytes = 0;
        for (T finding : findings) {
            bytes += JsonMapper.shared().writeValueAsBytes(finding).length;
            if (bytes > FINDINGS_BYTES) {
                break;
            }
            kept.add(finding);
        }
        return List.copyOf(kept);
    }
}

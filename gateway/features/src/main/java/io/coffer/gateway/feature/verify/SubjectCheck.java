package io.coffer.gateway.feature.verify;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.verify.Cursor.Unfinished;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks the bytes of versions and parts, during one page. Damage only counts if the metadata still name the extent after it was found, and
 * again before the verdict: an object may have been deleted, overwritten or coded anew meanwhile. Used by one thread.
 */
final class SubjectCheck implements BucketWalk.Visitor {
    private final Lookups lookups;
    private final ExtentCheck extents;
    private final RemoteExtentCheck.Page remotes;
    private final Allowance allowance;
    private final Report report;

    SubjectCheck(
            Lookups lookups, ExtentCheck extents, RemoteExtentCheck.Page remotes, Allowance allowance, Report report) {
        this.lookups = lookups;
        this.extents = extents;
        this.remotes = remotes;
        this.allowance = allowance;
        this.report = report;
    }

    @Override
    public @Nullable Unfinished check(Bucket bucket, Subject subject, Unfinished from) throws RequestException {
        Unfinished at = from;
        while (true) {
            if (at.offset() >= subject.size()) {
                Damage damage = at.damage();
                allowance.step();
                if (damage == null
                        || lookups.isIn(
                                bucket, subject, damage.offset(), damage.worst().extentId())) {
                    report.judge(bucket.qualifiedName(), subject, damage, at.tiered() != null);
                    return null;
                }
                at = Unfinished.START;
            }
            if (allowance.isSpent()) {
                return at;
            }
            List<DataRun> runs = lookups.runs(bucket, subject, at.offset(), subject.size() - at.offset());
            if (runs.isEmpty()) {
                allowance.step();
                if (lookups.isUncopied(bucket, subject)) {
                    report.judge(bucket.qualifiedName(), subject, null, true);
                } else {
                    report.add(Report.Count.VANISHED, 1);
                }
                return null;
            }
            at = checkRuns(bucket, subject, runs, at);
        }
    }

    /** Stops early when the budget is spent, and before a run that the subject no longer has. */
    private Unfinished checkRuns(Bucket bucket, Subject subject, List<DataRun> runs, Unfinished from)
            throws RequestException {
        long offset = from.offset();
        Damage damage = from.damage();
        Boolean tiered = from.tiered();
        for (DataRun run : runs) {
            allowance.step();
            boolean isChecked = true;
            if (run instanceof DataRun.ExtentRun(ExtentSlice slice)) {
                ExtentHealth health = slice.volume().isTier()
                        ? remotes.check(bucket, subject, offset, slice)
                        : extents.check(
                                slice,
                                MetadataService.partitionOf(bucket, subject.key())
                                        .group());
                if (health == null) {
                    isChecked = false;
                    tiered = true;
                } else if (health.verdict() != Verdict.WHOLE) {
                    if (!lookups.isIn(bucket, subject, offset, health.extentId())) {
                        break;
                    }
                    extents.reportMissing(slice, health);
                    Damage found = new Damage(health, offset, 1, run.length());
                    damage = damage == null ? found : damage.and(found);
                }
            }
            offset += run.length();
            report.add(Report.Count.OBJECT_BYTES, isChecked ? run.length() : 0);
            if (allowance.isSpent()) {
                break;
            }
        }
        return new Unfinished(offset, damage, tiered);
    }
}

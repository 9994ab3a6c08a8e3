package io.coffer.common.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.MetadataUnavailableException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The bytes that {@code docs/internals/formats/jobs.md} describes. */
final class JobsFormatTest {
    private static final NodeId NODE = NodeId.parse("11111111-2222-3333-4444-555555555555");
    private static final JobReport REPORT = new JobReport(
            1700,
            List.of(
                    new JobStatus(
                            JobKind.ORPHAN_SCAN,
                            JobStatus.State.RUNNING,
                            1600,
                            new Job.Amount(3, 8),
                            9000,
                            1200,
                            "no leader",
                            75,
                            "It waits."),
                    new JobStatus(JobKind.RECLAIM, JobStatus.State.STANDBY, 0, Job.Amount.UNKNOWN, 0, 0, "", 0, "")));
    private static final String TEXT =
            "1700\norphan-scan\tRUNNING\t1600\t3\t8\t9000\t1200\tno leader\t75\tIt waits.\nreclaim\tSTANDBY\t0\t0\t0\t0\t0\t\t0\n";

    @Test
    void theValuesHaveTheseNamesAndBytes() throws Exception {
        StoredValues values = new StoredValues();
        JobStore<MetadataUnavailableException> store = new JobStore<>(values);
        store.setPaused(JobKind.REWRAP, true);
        store.setPaused(JobKind.LIFECYCLE, true);
        store.store(JobKind.LIFECYCLE, new GroupId(2), "position");
        store.store(NODE, REPORT);

        assertThat(values.texts())
                .isEqualTo(Map.of(
                        "job-pauses", "lifecycle\nrewrap\n",
                        "job-cursor/lifecycle/2", "position",
                        "job-report/11111111-2222-3333-4444-555555555555", TEXT));
        assertThat(store.report(NODE)).isEqualTo(REPORT);
    }

    @Test
    void laterJobsStatesAndFieldsAreSkipped() {
        String later = TEXT.replace("It waits.", "It waits.\tmore")
                + "tiering\tIDLE\t0\t0\t0\t0\t0\t\nrewrap\tDOZING\t0\t0\t0\t0\t0\t\n";
        assertThat(JobReport.decode(later)).isEqualTo(REPORT);
    }
}

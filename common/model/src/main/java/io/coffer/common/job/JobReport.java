package io.coffer.common.job;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The jobs of one process, as {@code docs/internals/formats/jobs.md} describes them.
 *
 * @param millis when the process made the report; 0 if it has made none
 */
public record JobReport(long millis, List<JobStatus> jobs) {
    public static final JobReport NONE = new JobReport(0, List.of());

    private static final int FIELDS = 8;

    public JobReport {
        jobs = List.copyOf(jobs);
    }

    public Optional<JobStatus> of(JobKind kind) {
        return jobs.stream().filter(job -> job.kind() == kind).findFirst();
    }

    String encode() {
        StringBuilder text = new StringBuilder().append(millis).append('\n');
        for (JobStatus job : jobs) {
            text.append(String.join(
                            "\t",
                            job.kind().label(),
                            job.state().name(),
                            Long.toString(job.lastRunMillis()),
                            Long.toString(job.progress().done()),
                            Long.toString(job.progress().total()),
                            Long.toString(job.expectedEndMillis()),
                            Long.toString(job.lastErrorMillis()),
                            job.lastError(),
                            Long.toString(job.lateSeconds())))
                    .append(job.stopped().isEmpty() ? "" : "\t" + job.stopped())
                    .append('\n');
        }
        return text.toString();
    }

    /** Skips the jobs, states and fields that a later release has added. */
    static JobReport decode(String text) {
        List<String> lines = text.lines().toList();
        if (lines.isEmpty()) {
            return NONE;
        }
        List<JobStatus> jobs = new ArrayList<>();
        for (String line : lines.subList(1, lines.size())) {
            String[] fields = line.split("\t", -1);
            if (fields.length < FIELDS) {
                throw new IllegalArgumentException("a line of a job report has " + fields.length + " fields");
            }
            Optional<JobKind> kind = JobKind.named(fields[0]);
            Optional<JobStatus.State> state = Arrays.stream(JobStatus.State.values())
                    .filter(known -> known.name().equals(fields[1]))
                    .findFirst();
            if (kind.isPresent() && state.isPresent()) {
                jobs.add(new JobStatus(
                        kind.get(),
                        state.get(),
                        Long.parseLong(fields[2]),
                        new Job.Amount(Long.parseLong(fields[3]), Long.parseLong(fields[4])),
                        Long.parseLong(fields[5]),
                        Long.parseLong(fields[6]),
                        fields[7],
                        fields.length > FIELDS ? Long.parseLong(fields[8]) : 0,
                        fields.length > FIELDS + 1 ? fields[9] : ""));
            }
        }
        return new JobReport(Long.parseLong(lines.getFirst()), jobs);
    }
}

package io.coffer.deploy.cli.admin.monitoring;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.HostNames;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.gateway.api.admin.cluster.JobOperations.JobProcess;
import io.coffer.gateway.api.admin.cluster.JobOperations.ListedJob;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code coffer admin job}. */
@Command(
        name = "job",
        description = "Background jobs, such as lifecycle, reclaiming of space and rewraps.",
        synopsisSubcommandLabel = "COMMAND")
public final class JobCommand extends Noun {
    private static final String NAME = "The job's name, as 'job list' shows it.";

    @Command(name = "list", description = "List the jobs of the cluster with their state, progress and last error.")
    int list() throws AdminFailure {
        return listByHost(
                "jobs",
                names -> Columns.of(ListedJob.class)
                        .add("name", ListedJob::name)
                        .add("state", ListedJob::state)
                        .add("owners", job -> owners(job, names))
                        .add("last run", ListedJob::lastRun)
                        .optional("progress", JobCommand::progress)
                        .optional("expected end", ListedJob::expectedEnd)
                        .optional("late", JobCommand::late)
                        .optional("last error", ListedJob::lastError));
    }

    /** Several owners are only counted, because their names would push the later columns off the screen. */
    private static String owners(ListedJob job, HostNames names) {
        return switch (job.owners().size()) {
            case 0 -> "";
            case 1 -> names.node(job.owners().getFirst());
            default -> job.owners().size() + " nodes";
        };
    }

    private static String late(ListedJob job) {
        long minutes = Math.ceilDiv(job.lateSeconds(), 60);
        return minutes == 0 ? "" : (minutes < 60 ? "" : minutes / 60 + "h ") + minutes % 60 + "m";
    }

    private static String progress(ListedJob job) {
        if (job.total() > 0) {
            return job.done() + " of " + job.total() + " " + job.unit();
        }
        return job.done() > 0 ? job.done() + " " + job.unit() : "";
    }

    @Command(name = "show", description = "Show a job, and its status in each process.")
    int show(@Parameters(paramLabel = "JOB", description = NAME) String job) throws AdminFailure {
        try (AdminClient client = admin.client()) {
            HostNames names = HostNames.of(client);
            Columns<JobProcess> columns = Columns.of(JobProcess.class)
                    .add("node", process -> names.node(process.node()))
                    .add("state", JobProcess::state)
                    .add("reported", JobProcess::reported)
                    .add("last run", JobProcess::lastRun)
                    .optional("done", JobProcess::done)
                    .optional("total", JobProcess::total)
                    .optional("expected end", JobProcess::expectedEnd)
                    .optional("late seconds", JobProcess::lateSeconds)
                    .optional("last error", JobProcess::lastError);
            admin.print(client.get("jobs", job), ListedJob.class, shown -> columns.paragraph(shown.processes()));
        }
        return 0;
    }

    @Command(
            name = "pause",
            description = "Pause a job in every process until it is resumed. The pause survives restarts.")
    int pause(@Parameters(paramLabel = "JOB", description = NAME) String job) throws AdminFailure {
        return submit("POST", "jobs", job, "pause");
    }

    @Command(name = "resume", description = "Let a paused job continue.")
    int resume(@Parameters(paramLabel = "JOB", description = NAME) String job) throws AdminFailure {
        return submit("POST", "jobs", job, "resume");
    }
}

package io.coffer.deploy.cli.admin.bucket;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.feature.website.SiteCheck;
import io.coffer.gateway.feature.website.WrongTypes.WrongType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code coffer admin website}. */
@Command(name = "website", description = "Buckets that are served as websites.", synopsisSubcommandLabel = "COMMAND")
public final class WebsiteCommand extends Noun {
    private static final Columns<WrongType> WRONG_TYPES = Columns.of(WrongType.class)
            .add("key", WrongType::key)
            .add("stored", WrongType::stored)
            .add("expected", WrongType::expected)
            .add("corrected", WrongType::corrected);

    /** Further files are counted, and not shown. */
    private static final int MAX_SHOWN = 1000;

    /**
     * The result of {@code check}.
     *
     * @param wrongTypes the first of the {@code wrong} files
     */
    private record Findings(
            List<String> hosts, List<String> problems, List<WrongType> wrongTypes, long wrong, long corrected) {}

    @Command(
            name = "check",
            description =
                    "Show a site's addresses and any problems that block visitors. The exit code is 1 if there are any.")
    int check(
            @Parameters(paramLabel = "BUCKET") String bucket,
            @Option(names = "--fix-types", description = "Set each object's content type from its file name.")
                    boolean fix)
            throws AdminFailure {
        try (AdminClient client = admin.client()) {
            SiteCheck.Report site = client.get(SiteCheck.Report.class, "buckets", bucket, "website");
            List<WrongType> shown = new ArrayList<>();
            long wrong = 0;
            long corrected = 0;
            String after = "";
            do {
                AdminClient.Page page = client.page(
                        fix ? "POST" : "GET", Map.of("after", after), "buckets", bucket, "website", "types");
                for (WrongType file : Answers.readAll(WrongType.class, page.items())) {
                    wrong++;
                    corrected += file.corrected() ? 1 : 0;
                    if (shown.size() < MAX_SHOWN) {
                        shown.add(file);
                    }
                }
                after = page.next();
            } while (!after.isEmpty());
            print(new Findings(site.hosts(), site.problems(), shown, wrong, corrected), fix);
            return site.problems().isEmpty() && wrong == corrected ? 0 : 1;
        }
    }

    private void print(Findings report, boolean fix) {
        if (admin.printsJson()) {
            admin.print(report);
            return;
        }
        report.hosts.forEach(host -> admin.print("Address: " + host + " (on the ports of S3)"));
        report.problems.forEach(problem -> admin.print("Problem: " + problem.replaceAll("\\p{Cc}", "?")));
        long wrong = report.wrong;
        if (wrong > 0) {
            admin.write(WRONG_TYPES.format(report.wrongTypes));
            admin.print(
                    fix
                            ? "Corrected content types: " + report.corrected + " of " + wrong + "."
                            : "Files with a content type that browsers may refuse: " + wrong
                                    + ". --fix-types corrects them.");
        } else if (report.problems.isEmpty()) {
            admin.print("No problem was found.");
        }
    }
}

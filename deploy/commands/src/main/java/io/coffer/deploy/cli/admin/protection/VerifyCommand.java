package io.coffer.deploy.cli.admin.protection;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.gateway.api.admin.verify.VerifyOperations.ListedObject;
import io.coffer.gateway.api.admin.verify.VerifyOperations.VerifiedPage;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code coffer admin verify}: asks for page after page, and prints what each has found. */
@Command(
        name = "verify",
        description =
                "Check metadata and data against each other while you wait, and list the objects that are not healthy. Deletes nothing.",
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {
            "0:Everything that was checked is healthy.",
            "1:The verification could not be finished, no objects have the prefix, or bytes in another store were not checked.",
            "2:Wrong usage.",
            "3:Some objects are degraded; all can be read.",
            "4:Some objects are lost.",
            "5:Some objects are inconsistent, and none is lost."
        })
public final class VerifyCommand implements Callable<Integer> {
    /** A verification may take days, so a page that fails is tried for about as long as a gateway needs to start again. */
    private static final int ATTEMPTS = 30;

    private static final Duration PAUSE = Duration.ofSeconds(2);

    /** The error codes of temporary failures. The empty code stands for no answer at all. */
    private static final Set<String> TEMPORARY = Set.of("", "ServiceUnavailable", "SlowDown");

    @ParentCommand
    private Invocation admin;

    @Spec
    private CommandSpec spec;

    @Parameters(
            arity = "0..1",
            paramLabel = "BUCKET[/PREFIX]",
            description = "The objects to verify. Default: all buckets, and all disks for orphan chunks")
    private @Nullable String target;

    @Option(names = "--quick", description = "Only check that each chunk exists, without reading it.")
    private boolean quick;

    @Option(
            names = "--read-tiers",
            description = "Read the objects in remote tiers in full, which the remote may charge for.")
    private boolean readTiers;

    @Override
    public Integer call() throws AdminFailure, InterruptedException {
        Map<String, Object> request =
                request(target, quick, readTiers, problem -> new ParameterException(spec.commandLine(), problem));
        VerifySummary summary = new VerifySummary(
                quick, readTiers, String.valueOf(request.get("bucket")), String.valueOf(request.get("prefix")));
        try (AdminClient client = admin.client()) {
            VerifiedPage page = client.post(VerifiedPage.class, request, "verify");
            while (show(page, summary)) {
                request.put("after", page.next());
                page = requestPageWithRetries(client, request);
            }
        }
        if (admin.printsJson()) {
            summary.disks().forEach(disk -> admin.print(VerifyText.jsonLine("disk", disk)));
            admin.print(VerifyText.jsonLine("summary", summary.toJson()));
        } else {
            summary.disks().forEach(disk -> admin.print(VerifyText.disk(disk)));
            admin.print(summary.toText(true));
        }
        return summary.exitCode();
    }

    static Map<String, Object> request(
            @Nullable String target, boolean quick, boolean readTiers, Function<String, ParameterException> misuse) {
        String[] parts = (target == null ? "" : target.replaceFirst("(?i)^s3://", "")).split("/", 2);
        if (target != null && parts[0].isBlank()) {
            throw misuse.apply(
                    "'" + target + "' names no bucket: give BUCKET, BUCKET/PREFIX, or nothing for everything");
        }
        if (quick && readTiers) {
            throw misuse.apply("give either --quick or --read-tiers");
        }
        return new HashMap<>(Map.of(
                "bucket",
                parts[0].strip(),
                "prefix",
                parts.length > 1 ? parts[1] : "",
                "quick",
                quick,
                "readTiers",
                readTiers));
    }

    /** Returns whether another page follows. */
    private boolean show(VerifiedPage page, VerifySummary summary) {
        summary.add(page.counts(), page.disks());
        for (ListedObject object : page.objects()) {
            admin.print(admin.printsJson() ? VerifyText.jsonLine("object", object) : VerifyText.object(object));
        }
        admin.progress(summary.progress() + ", at " + page.at());
        return !page.next().isEmpty();
    }

    private VerifiedPage requestPageWithRetries(AdminClient client, Map<String, Object> request)
            throws AdminFailure, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                return client.post(VerifiedPage.class, request, "verify");
            } catch (AdminFailure e) {
                if (attempt == ATTEMPTS || !TEMPORARY.contains(e.code())) {
                    throw new AdminFailure("the verification is incomplete: " + e.getMessage(), e.code());
                }
                admin.progress("trying again: " + e.getMessage());
                Thread.sleep(PAUSE);
            }
        }
    }
}

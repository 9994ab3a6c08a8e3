package io.coffer.deploy.cli.admin.remote;

import io.coffer.common.io.GivenFile;
import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.client.StoreClient;
import io.coffer.deploy.minio.ImportReport;
import io.coffer.deploy.minio.MinioExport;
import io.coffer.deploy.minio.MinioImport;
import io.coffer.gateway.api.admin.key.KeyJson.CreatedKey;
import io.coffer.gateway.api.admin.key.KeyJson.ListedKey;
import io.coffer.gateway.api.admin.route.Sender;
import io.coffer.gateway.api.admin.session.SessionOperations.BrowserSession;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code coffer admin import}. It works with a key of the chosen account, which it makes for the purpose and deletes afterwards. */
@Command(
        name = "import",
        description = "Import users, keys and settings from another store.",
        synopsisSubcommandLabel = "COMMAND")
public final class ImportCommand extends Noun {
    private static final String KEY_DESCRIPTION = "Made by coffer admin import for one run";

    /** The report, as {@code --json} prints it. */
    record Outcome(Map<String, Integer> taken, List<ImportReport.Remark> changed, List<ImportReport.Remark> notTaken) {}

    @Command(
            name = "minio",
            description =
                    "Import the files of 'mc admin cluster iam export' and 'mc admin cluster bucket export'. It can be repeated. The exit code is 1 if anything was skipped.")
    int minio(
            @Parameters(paramLabel = "FILE", arity = "1..*", description = "Zip files that mc has written.")
                    List<String> files,
            @Option(
                            names = "--account",
                            paramLabel = "NAME",
                            defaultValue = "root",
                            description = "The id or name of the target account. Default: root")
                    String account,
            @Option(
                            names = "--s3",
                            paramLabel = "URL",
                            description =
                                    "The store's S3 address. Default: port 9000, if the admin interface is at port 9001")
                    @Nullable
                    URI s3,
            @Option(
                            names = "--region",
                            paramLabel = "REGION",
                            defaultValue = "us-east-1",
                            description = "The store's region. Default: us-east-1")
                    String region,
            @Option(
                            names = "--minio-root",
                            paramLabel = "NAME",
                            defaultValue = "",
                            description = "MinIO's root user. Its service accounts become keys of the account itself.")
                    String minioRoot)
            throws AdminFailure {
        List<MinioExport> exports = new ArrayList<>();
        for (String file : files) {
            exports.add(read(file));
        }
        URI address = admin.connection()
                .s3Address(s3)
                .orElseThrow(() -> new AdminFailure("give the store's S3 address with --s3"));
        ImportReport report = new ImportReport(admin::progress);
        try (AdminClient client = admin.client()) {
            requireNoNamesakes(Namesakes.find(exports, client, admin.target(region), account));
            deleteOwnKeys(client, account);
            StoreClient.Target target = keyFor(client, account, region).at(address);
            String failure = run(exports, target, minioRoot, report);
            print(report);
            try {
                deleteOwnKeys(client, account);
            } catch (AdminFailure e) {
                failure = failure.isEmpty() ? String.valueOf(e.getMessage()) : failure;
            }
            if (!failure.isEmpty()) {
                throw new AdminFailure("the import broke off and can be run again: " + failure);
            }
        }
        return report.notTaken().isEmpty() ? 0 : 1;
    }

    private static void requireNoNamesakes(List<String> conflicts) throws AdminFailure {
        if (!conflicts.isEmpty()) {
            throw new AdminFailure(
                    "nothing was imported, because these have the names of different items in the export, and would share their rights: "
                            + String.join(", ", conflicts).replaceAll("\\p{Cc}", "?")
                            + ". Rename or delete them, or import into a new account with --account."
                            + " If a user is the same one, enable it and give it the exported secret with 'mc admin user add'");
        }
    }

    /** Under the safeguards, a new key of the root would raise an alarm, wait for approval, or only read. So the root uses its own. */
    private StoreClient.Target keyFor(AdminClient client, String account, String region) throws AdminFailure {
        Sender caller = client.get(Sender.class, "whoami");
        if (caller.account().equals(account) || caller.accountId().equals(account)) {
            if (caller.user().isEmpty() && caller.operator() == OperatorRole.FULL) {
                return admin.target(region);
            }
            if (client.get(BrowserSession.class, "session").secondFactor().required()) {
                throw new AdminFailure(
                        "while the second factor is required, only the root imports into its own account: run this with a key of the root, or give another --account");
            }
        }
        CreatedKey key =
                client.post(CreatedKey.class, Map.of("account", account, "description", KEY_DESCRIPTION), "keys");
        return admin.target(region).withKey(key.accessKey(), key.secretKey());
    }

    /** Runs the import, and returns the reason why it stopped early, or the empty string. */
    private static String run(
            List<MinioExport> exports, StoreClient.Target target, String minioRoot, ImportReport report) {
        try {
            MinioImport.run(exports, target, minioRoot, report);
            return "";
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static MinioExport read(String name) throws AdminFailure {
        try {
            return MinioExport.read(GivenFile.read(name, MinioExport.MAX_BYTES));
        } catch (IOException e) {
            throw new AdminFailure("can't import " + name + ": " + e.getMessage());
        }
    }

    /** Deletes the keys that imports have created, including that of a run that was killed. */
    private static void deleteOwnKeys(AdminClient client, String account) throws AdminFailure {
        for (ListedKey key : client.list(ListedKey.class, Map.of("account", account), "keys")) {
            if (key.description().equals(KEY_DESCRIPTION)) {
                client.submit("DELETE", "keys", key.accessKey());
            }
        }
    }

    private void print(ImportReport report) {
        if (admin.printsJson()) {
            admin.print(new Outcome(report.taken(), report.changed(), report.notTaken()));
            return;
        }
        report.taken().forEach((kind, count) -> admin.print("Taken: " + kind + " (" + count + ")"));
        report.changed().forEach(remark -> print("Changed", remark));
        report.notTaken().forEach(remark -> print("Not taken", remark));
    }

    private void print(String what, ImportReport.Remark remark) {
        String line = what + ": " + remark.kind() + " " + remark.name() + ". " + remark.reason();
        admin.print(line.replaceAll("\\p{Cc}", "?"));
    }
}

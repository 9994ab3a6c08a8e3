package io.coffer.deploy.cli.admin.bucket;

import io.coffer.common.unit.DataSize;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.admin.shared.S3Options;
import io.coffer.deploy.client.Answers;
import io.coffer.deploy.declared.NewBucket;
import io.coffer.deploy.declared.Store;
import io.coffer.gateway.api.admin.recovery.WindowRoutes.DeletedBucket;
import io.coffer.gateway.api.admin.storage.BucketJson.ListedBucket;
import io.coffer.gateway.api.admin.storage.BucketJson.ListedPurge;
import io.coffer.gateway.api.admin.storage.BucketSurvey.BucketStatus;
import io.coffer.gateway.api.admin.storage.OwnBuckets.OwnBucket;
import io.coffer.gateway.api.admin.storage.SizeRoutes.UnfinishedUpload;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code coffer admin bucket}. */
@Command(
        name = "bucket",
        description = "Buckets of all accounts.",
        subcommands = {
            WindowCommand.class,
            TimelineCommand.class,
            ViewCommand.class,
            RollbackCommand.class,
            UndeleteCommand.class
        })
public final class BucketCommand extends Noun {
    private static final Duration POLL = Duration.ofMillis(500);

    private static final Columns<ListedBucket> BUCKETS = Columns.of(ListedBucket.class)
            .add("name", ListedBucket::name)
            .add("owner", ListedBucket::owner)
            .add("region", ListedBucket::region)
            .add("state", ListedBucket::state)
            .add("versioning", ListedBucket::versioning)
            .add("protection", ListedBucket::protection)
            .add("created", ListedBucket::created);

    private static final Columns<ListedBucket> MISNAMED = Columns.of(ListedBucket.class)
            .add("name", ListedBucket::name)
            .add("owner", ListedBucket::owner)
            .add("broken rule", ListedBucket::brokenRule);

    private static final Columns<DeletedBucket> DELETED = Columns.of(DeletedBucket.class)
            .add("bucket", DeletedBucket::bucket)
            .add("owner", DeletedBucket::owner)
            .add("created", DeletedBucket::created)
            .add("deleted", DeletedBucket::deleted)
            .add("kept until", DeletedBucket::keptUntil);

    private static final Columns<FlatBucket> OWN = Columns.of(FlatBucket.class)
            .add("name", FlatBucket::name)
            .add("region", FlatBucket::region)
            .add("protection", FlatBucket::protection)
            .add("created", FlatBucket::created)
            .add("objects", FlatBucket::objects)
            .bytes("bytes", FlatBucket::bytes)
            .optional("prefixes", FlatBucket::prefixes)
            .optional("is public", bucket -> bucket.ofStatus(BucketStatus::isPublic))
            .optional("versioned", bucket -> bucket.ofStatus(BucketStatus::versioned))
            .optional("object lock", bucket -> bucket.ofStatus(BucketStatus::objectLock))
            .optionalBytes("quota", bucket -> bucket.ofStatus(BucketStatus::quotaBytes));

    private static final Columns<UnfinishedUpload> UPLOADS = Columns.of(UnfinishedUpload.class)
            .add("key", UnfinishedUpload::key)
            .bytes("bytes", UnfinishedUpload::bytes)
            .add("begun", UnfinishedUpload::begun)
            .add("last active", UnfinishedUpload::lastActive)
            .add("upload id", UnfinishedUpload::uploadId);

    private static final Columns<ListedPurge> PURGES = Columns.of(ListedPurge.class)
            .add("bucket", ListedPurge::bucket)
            .add("owner id", ListedPurge::ownerId)
            .add("state", ListedPurge::state)
            .add("versions", ListedPurge::versions)
            .bytes("bytes", ListedPurge::bytes)
            .add("locked", ListedPurge::locked)
            .add("begun", ListedPurge::begun);

    @Command(name = "list", description = "List all buckets.")
    int list() throws AdminFailure {
        return list("buckets", BUCKETS);
    }

    @Command(name = "create", description = "Create a bucket.")
    int create(
            @Parameters(paramLabel = "BUCKET") String bucket,
            @Option(
                            names = "--account",
                            paramLabel = "NAME",
                            defaultValue = "",
                            description = "The owner. Default: the caller's account")
                    String account,
            @Option(
                            names = "--protection",
                            paramLabel = "POLICY",
                            description =
                                    "A protection policy or a scheme. Default: that of the account or the cluster")
                    Optional<String> protection,
            @Option(names = "--versioning", description = "Keep overwritten and deleted objects as versions.")
                    boolean versioning,
            @Option(
                            names = "--object-lock",
                            description = "Enable Object Lock and versioning. Neither can be turned off again.")
                    boolean objectLock,
            @Mixin S3Options s3)
            throws AdminFailure, IOException {
        NewBucket wanted;
        try {
            wanted = new NewBucket(bucket, protection, versioning, objectLock);
        } catch (IllegalArgumentException e) {
            throw misuse(String.valueOf(e.getMessage()));
        }
        String listedName;
        try (Store store = s3.open(admin)) {
            listedName = wanted.createIn(store, account.isEmpty() ? store.ownAccount() : account);
        }
        return show(listedName);
    }

    @Command(
            name = "show",
            description = "Show the owner, the versioning, the locks, the protection and the size of a bucket.")
    int show(@Parameters(paramLabel = "BUCKET") String bucket) throws AdminFailure {
        admin.printWithoutEmptyTexts(BucketSummary.read(admin, bucket).document());
        return 0;
    }

    @Command(name = "delete", description = "Delete a bucket of any account.")
    int delete(
            @Parameters(paramLabel = "BUCKET") String bucket,
            @Option(names = "--force", description = "Also delete its contents, except locked versions.") boolean force,
            @Option(
                            names = "--wait",
                            description =
                                    "Wait until the contents are deleted. The exit code is 1 if locked versions remain.")
                    boolean wait,
            @Mixin Confirmation confirmation)
            throws AdminFailure, InterruptedException {
        confirmation.ask(admin, () -> BucketSummary.read(admin, bucket).deletionQuestion(force));
        try (AdminClient client = admin.client()) {
            boolean isKept = BucketSummary.hasWindow(client, bucket);
            JsonNode purge = client.ask("DELETE", force ? Map.of("force", "true") : Map.of(), "buckets", bucket);
            if (isKept) {
                admin.warn(
                        "the recovery window keeps the bucket's data, which still take space; see 'coffer admin bucket deleted'");
            }
            if (wait && purge != null) {
                purge = awaitPurge(client, purge);
            }
            if (purge != null) {
                admin.print(purge);
            }
            return wait && purge != null ? 1 : 0;
        }
    }

    /** Returns the last state of a purge that locked versions have stopped, or null once the bucket is gone. */
    private @Nullable JsonNode awaitPurge(AdminClient client, JsonNode first)
            throws AdminFailure, InterruptedException {
        JsonNode answer = first;
        while (answer != null) {
            ListedPurge purge = Answers.read(ListedPurge.class, answer);
            if (!purge.state().equals("RUNNING")) {
                break;
            }
            admin.progress("Deleted " + purge.versions() + " versions, "
                    + DataSize.ofBytes(purge.bytes()).rounded());
            Thread.sleep(POLL);
            answer = client.list(Map.of(), "purges")
                    .valueStream()
                    .filter(one -> Answers.read(ListedPurge.class, one).bucket().equals(purge.bucket()))
                    .findFirst()
                    .orElse(null);
        }
        return answer;
    }

    @Command(name = "deleted", description = "List the deleted buckets that recovery windows keep.")
    int deleted() throws AdminFailure {
        return list("deleted-buckets", DELETED);
    }

    @Command(
            name = "rollback-status",
            description =
                    "Show the last rollback of a bucket. The exit code is 1 if it has ended without making all its changes.")
    int rollbackStatus(
            @Parameters(paramLabel = "BUCKET") String bucket,
            @Option(names = "--wait", description = "Wait until it has ended.") boolean wait)
            throws AdminFailure, InterruptedException {
        try (AdminClient client = admin.client()) {
            return new RollbackWatch(admin, client).report(client.get("buckets", bucket, "rollback"), wait);
        }
    }

    @Command(name = "cancel-rollback", description = "Stop the running rollback of a bucket. Its changes stay.")
    int cancelRollback(@Parameters(paramLabel = "BUCKET") String bucket) throws AdminFailure {
        try (AdminClient client = admin.client()) {
            client.submit("DELETE", "buckets", bucket, "rollback");
            new RollbackWatch(admin, client).print(client.get("buckets", bucket, "rollback"));
        }
        return 0;
    }

    @Command(
            name = "partitions",
            description =
                    "List the partitions of a bucket with their keys, groups, sizes and load, and show whether it is cut automatically.")
    int partitions(@Parameters(paramLabel = "BUCKET") String bucket) throws AdminFailure {
        try (AdminClient client = admin.client()) {
            new BucketCuts(admin, client, bucket).print();
        }
        return 0;
    }

    @Command(
            name = "access-log",
            description = "Show whether the access log of a bucket is delivered, and the reason if it is not.")
    int accessLog(@Parameters(paramLabel = "BUCKET") String bucket) throws AdminFailure {
        return get("buckets", bucket, "access-log");
    }

    @Command(
            name = "split",
            description =
                    "Cut a bucket at some keys, and wait until each part has its own metadata group. This cannot be undone, and renames and compositions across a cut are not atomic.")
    int split(
            @Parameters(index = "0", paramLabel = "BUCKET") String bucket,
            @Parameters(
                            index = "1..*",
                            arity = "1..*",
                            paramLabel = "KEY",
                            description = "The first key of a new partition.")
                    List<String> keys,
            @Option(
                            names = "--wait",
                            paramLabel = "DURATION",
                            defaultValue = "10min",
                            description = "How long to wait for each cut. Default: 10min")
                    String wait,
            @Mixin Confirmation confirmation)
            throws AdminFailure, InterruptedException {
        Duration patience = patience(wait);
        if (keys.contains("")) {
            throw misuse("A key must not be empty");
        }
        confirmation.ask(
                admin,
                "Cut the bucket " + bucket + " permanently? Renames and compositions across a cut are not atomic.");
        try (AdminClient client = admin.client()) {
            BucketCuts cuts = new BucketCuts(admin, client, bucket);
            for (String key : keys) {
                cuts.cutAt(key, patience);
            }
            cuts.print();
        }
        return 0;
    }

    @Command(
            name = "keep-whole",
            description = "Forbid further cuts of a bucket, or agree to automatic ones with --off.")
    int keepWhole(
            @Parameters(paramLabel = "BUCKET") String bucket,
            @Option(
                            names = "--off",
                            description =
                                    "Allow cuts, and agree to automatic ones although they make renames and compositions non-atomic.")
                    boolean off)
            throws AdminFailure {
        return submit(off ? "DELETE" : "PUT", "buckets", bucket, "keep-whole");
    }

    @Command(name = "own", description = "List the buckets that the caller may use, with its prefixes and their usage.")
    int own() throws AdminFailure {
        try (AdminClient client = admin.client()) {
            List<FlatBucket> buckets = client.list(OwnBucket.class, Map.of("usage", "true"), "own-buckets").stream()
                    .map(FlatBucket::of)
                    .toList();
            admin.write(
                    admin.printsJson() ? JsonMapper.shared().writeValueAsString(buckets) + '\n' : OWN.format(buckets));
        }
        return 0;
    }

    @Command(
            name = "size",
            description = "Divide a bucket's size into current objects, older versions, kept data and uploads.")
    int size(@Parameters(paramLabel = "BUCKET") String bucket) throws AdminFailure {
        return get("buckets", bucket, "size");
    }

    @Command(name = "uploads", description = "List a bucket's unfinished uploads with their sizes.")
    int uploads(@Parameters(paramLabel = "BUCKET") String bucket) throws AdminFailure {
        return listPages(Map.of(), UPLOADS, "buckets", bucket, "uploads");
    }

    @Command(
            name = "options",
            description = "Show the regions, protection policies and features for the caller's new buckets.")
    int options() throws AdminFailure {
        return get("bucket-options");
    }

    @Command(name = "misnamed", description = "List the buckets whose names break their owners' current naming rules.")
    int misnamed() throws AdminFailure {
        try (AdminClient client = admin.client()) {
            admin.print(client.list(Map.of("misnamed", "true"), "buckets"), MISNAMED);
        }
        return 0;
    }

    @Command(
            name = "purges",
            description = "List the buckets that are being deleted with their contents, and the progress.")
    int purges() throws AdminFailure {
        return list("purges", PURGES);
    }
}

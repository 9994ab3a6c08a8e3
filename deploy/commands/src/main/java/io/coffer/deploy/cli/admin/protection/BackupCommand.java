package io.coffer.deploy.cli.admin.protection;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.coffer.common.backup.BackupListing;
import io.coffer.common.backup.BackupRepository;
import io.coffer.common.backup.BackupSummary;
import io.coffer.common.backup.BackupTarget;
import io.coffer.common.backup.DamagedException;
import io.coffer.common.backup.ExpiryRule;
import io.coffer.common.backup.job.BackupSchedule;
import io.coffer.common.unit.DataSize;
import io.coffer.deploy.backup.BackupPlace;
import io.coffer.deploy.backup.BackupProof;
import io.coffer.deploy.backup.S3Location;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.server.RestoreCommand;
import io.coffer.deploy.cli.shared.BackupOptions;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.backup.BackupOperations.ListedBackup;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code coffer admin backup}. Only creating a backup needs a server, because backups are needed most when none runs. */
@Command(
        name = "backup",
        description = "Backups of the store's own metadata, whereas 'backup-target' serves backup programs.",
        synopsisSubcommandLabel = "COMMAND")
public final class BackupCommand extends Noun {
    private static final String PLACE =
            "The backup location: a directory for backups alone, on the host of the server that writes them, or s3://BUCKET/PREFIX.";
    private static final Duration POLL = Duration.ofMillis(250);

    /** The most characters of CA certificates that are sent: half of the admin API's largest request. A system's whole bundle is larger. */
    private static final int MAX_AUTHORITIES = 32 << 10;

    private static final Columns<StoredBackup> COLUMNS = Columns.of(StoredBackup.class)
            .add("id", StoredBackup::id)
            .add("time", StoredBackup::time)
            .bytes("bytes", StoredBackup::bytes)
            .bytes("new bytes", StoredBackup::newBytes)
            .add("last verified", StoredBackup::lastVerified)
            .add("problem", StoredBackup::problem);

    /** A backup in the output of {@code list} and {@code verify}. The members that are unknown are left out. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record StoredBackup(
            String id,
            @Nullable String time,
            @Nullable String clusterId,
            @Nullable Long bytes,
            @Nullable Long newBytes,
            @Nullable String lastVerified,
            String problem) {
        StoredBackup(String id, @Nullable String lastVerified, String problem) {
            this(id, null, null, null, null, lastVerified, problem);
        }
    }

    /** The option that chooses the node that writes a backup. */
    static final class Writer {
        @Option(
                names = "--node",
                paramLabel = "NAME",
                description =
                        "In a cluster, the metaserver that writes the backup. Default: that of this host if root names a directory, and otherwise the one that wrote the last backup, if it is up")
        private String node = "";

        @Option(
                names = "--any-node",
                description = "Let any metaserver write, because all of them mount the directory.")
        private boolean any;
    }

    /** The options that choose the backups to keep. */
    static final class Keep {
        @Option(names = "--last", paramLabel = "N", description = "The number of backups to keep.")
        private int last;

        @Option(names = "--days", paramLabel = "N", description = "Also keep all backups of this many days.")
        private int days;

        ExpiryRule rule() throws IOException {
            if (last < 0 || days < 0 || last + days == 0) {
                throw new IOException("say what to keep: --last N, --days N, or both");
            }
            return new ExpiryRule(last, days);
        }

        @Override
        public String toString() {
            String newest = "the newest " + last;
            String recent = "those of the last " + days + " days";
            return days == 0 ? newest : last == 0 ? recent : newest + " and " + recent;
        }
    }

    @Command(name = "create", description = "Create a backup of the running store, and wait for it.")
    int create(
            @Parameters(paramLabel = "PLACE", description = PLACE) String location,
            @Mixin BackupOptions options,
            @Mixin Writer writer,
            @Option(
                            names = "--take-over",
                            description =
                                    "Continue the backups that the store made before a restore. No other store may still write to the location.")
                    boolean takeOver)
            throws AdminFailure, IOException, InterruptedException {
        Map<String, Object> order =
                order(options.at(location, admin.connection().environment()), writer);
        order.put("takeOver", takeOver);
        try (AdminClient client = admin.client()) {
            admin.print(await(client, client.post(order, "backup")));
        }
        return 0;
    }

    @Command(
            name = "schedule",
            description =
                    "Create a backup now, then create backups periodically and delete old ones. Requires --every, and --last or --days. Without a location, show the schedule.")
    int schedule(
            @Parameters(paramLabel = "PLACE", arity = "0..1", defaultValue = "", description = PLACE) String location,
            @Option(
                            names = "--every",
                            paramLabel = "TIME",
                            defaultValue = "",
                            description = "The time between two backups, such as 30m, 6h or 1d.")
                    String every,
            @Option(names = "--off", description = "Remove the schedule and keep its backups.") boolean off,
            @Mixin Keep keep,
            @Mixin BackupOptions options,
            @Mixin Writer writer)
            throws AdminFailure, IOException, InterruptedException {
        boolean sets = !location.isEmpty()
                || !every.isEmpty()
                || keep.last != 0
                || keep.days != 0
                || !writer.node.isEmpty()
                || writer.any;
        if (sets && (off || location.isEmpty() || every.isEmpty())) {
            throw new AdminFailure(
                    off
                            ? "--off stands alone"
                            : "a schedule is set as a whole: give PLACE, --every, and --last or --days");
        }
        if (off) {
            return submit("DELETE", "backup", "schedule");
        }
        try (AdminClient client = admin.client()) {
            if (sets) {
                ExpiryRule rule = keep.rule();
                requireInterval(every);
                Map<String, Object> order =
                        order(options.at(location, admin.connection().environment()), writer);
                if (order.containsKey("sessionToken")) {
                    throw new AdminFailure(
                            "a schedule outlasts temporary keys: give permanent ones, without AWS_SESSION_TOKEN");
                }
                order.putAll(Map.of("every", every, "last", rule.last(), "days", rule.days()));
                // A schedule that can't work fails here, in front of the operator, and leaves the old one in force.
                await(client, client.post(order, "backup"));
                client.put(order, "backup", "schedule");
            }
            admin.print(client.get("backup", "schedule"));
        }
        return 0;
    }

    @Command(
            name = "now",
            description = "Create a backup with the location and the passphrase of the schedule, and wait for it.")
    int now(
            @Option(
                            names = "--take-over",
                            description =
                                    "Resume the schedule after a restore or a recovery. No other store may still write to the location.")
                    boolean takeOver)
            throws AdminFailure, InterruptedException {
        try (AdminClient client = admin.client()) {
            admin.print(await(
                    client,
                    client.sendWith("POST", flag("takeOver", takeOver), Map.of(), "backup", "schedule", "run")));
        }
        return 0;
    }

    private static void requireInterval(String every) throws AdminFailure {
        try {
            BackupSchedule.parseInterval(every);
        } catch (IllegalArgumentException e) {
            throw new AdminFailure("--every: " + e.getMessage());
        }
    }

    @Command(name = "status", description = "Show the location, writer and progress of the latest backup.")
    int status() throws AdminFailure {
        return get("backup");
    }

    /** Prepares a directory on this host. Its metaserver then writes, because another one may lack the directory. */
    private String prepareWriter(BackupPlace place, Writer writer) throws IOException, InterruptedException {
        if (writer.any && !writer.node.isEmpty()) {
            throw misuse("Give --node or --any-node, but not both");
        }
        Optional<String> own = S3Location.isS3(place.location())
                ? Optional.empty()
                : admin.backupHost().prepare(place.location(), writer.node);
        return writer.any ? "" : own.orElse(writer.node);
    }

    /** The body of a request for a backup. */
    private Map<String, Object> order(BackupPlace place, Writer writer) throws IOException, InterruptedException {
        Map<String, Object> order = new HashMap<>(Map.of(
                "location", place.location(),
                "key", place.key(),
                "endpoint", place.access().endpoint(),
                "region", place.access().region(),
                "accessKey", place.access().accessKey(),
                "secretKey", place.access().secretKey(),
                "node", prepareWriter(place, writer)));
        if (!place.access().sessionToken().isEmpty()) {
            order.put("sessionToken", place.access().sessionToken());
        }
        String authorities = place.access().authorities();
        if (authorities.length() > MAX_AUTHORITIES) {
            System.err.println("the bundle of certificate authorities is too large to be sent and is left out:"
                    + " if the endpoint needs one of them, give that one with --ca-file");
        } else if (!authorities.isEmpty()) {
            order.put("authorities", authorities);
        }
        return order;
    }

    /** Shows the progress of a backup until it is complete. */
    private JsonNode await(AdminClient client, JsonNode begun) throws AdminFailure, InterruptedException {
        JsonNode answer = begun;
        ListedBackup backup = Answers.read(ListedBackup.class, answer);
        long job = backup.job();
        while (backup.state().equals("RUNNING")) {
            Thread.sleep(POLL);
            answer = client.get("backup");
            backup = Answers.read(ListedBackup.class, answer);
            if (backup.job() != job) {
                throw new AdminFailure(
                        "another backup has begun since: 'coffer admin backup list' shows whether this one is whole");
            }
            admin.progress(
                    backup.totalBytes() == 0
                            ? "Opening the backup location"
                            : "Backing up: " + DataSize.ofBytes(backup.bytes()).rounded() + " of "
                                    + DataSize.ofBytes(backup.totalBytes()).rounded());
        }
        if (!backup.state().equals("DONE")) {
            throw new AdminFailure((backup.node().isEmpty() ? "" : backup.node() + ": ") + backup.problem());
        }
        return answer;
    }

    /** Work on a backup location that is open. */
    @FunctionalInterface
    private interface Work {
        void run(BackupTarget target) throws IOException;
    }

    private static int in(BackupPlace place, Work work) throws IOException {
        try (BackupTarget target = place.open()) {
            work.run(target);
        }
        return 0;
    }

    @Command(name = "list", description = "List the backups in a location, newest first. Needs no server.")
    int list(@Parameters(paramLabel = "PLACE", description = PLACE) String location, @Mixin BackupOptions options)
            throws IOException {
        BackupPlace place = options.at(location);
        return in(place, target -> {
            BackupRepository repository = BackupRepository.openToRead(target, place.backupKey());
            BackupListing listing = repository.list();
            Set<String> damaged = repository.markedAsDamaged(listing);
            Map<String, Instant> verified = repository.lastVerified();
            List<StoredBackup> items = new ArrayList<>();
            for (BackupSummary backup : listing.backups()) {
                items.add(new StoredBackup(
                        backup.id(),
                        backup.time().toString(),
                        backup.cluster().toString(),
                        backup.bytes(),
                        backup.newBytes(),
                        Objects.toString(verified.get(backup.id()), ""),
                        damaged.contains(backup.id()) ? "failed a verification" : ""));
            }
            listing.unreadable().forEach((id, why) -> items.add(new StoredBackup(id, null, why)));
            admin.print(JsonMapper.shared().valueToTree(items), COLUMNS);
        });
    }

    @Command(
            name = "verify",
            description =
                    "Verify that a backup can be restored: unpack it, check every table, and open it. Needs no server.")
    int verify(
            @Parameters(paramLabel = "PLACE", description = PLACE) String location,
            @Parameters(
                            paramLabel = "ID",
                            arity = "0..1",
                            defaultValue = "",
                            description = "The backup. Default: all backups")
                    String id,
            @Option(
                            names = "--scratch",
                            paramLabel = "DIR",
                            defaultValue = "${sys:java.io.tmpdir}",
                            description =
                                    "The directory in which each backup is unpacked. Default: the temporary directory")
                    String scratch,
            @Mixin BackupOptions options)
            throws IOException {
        BackupPlace place = options.at(location);
        return in(place, target -> {
            BackupProof proof = new BackupProof(target, scratch, RestoreCommand::verify);
            // The repository is opened for writing to mark damaged files, so that the next backup stores them again.
            BackupRepository repository = place.toChange(target);
            BackupListing listing = repository.list();
            if (id.isEmpty() && !listing.unreadable().isEmpty()) {
                throw new IOException(listing.unreadable().firstEntry().getValue());
            }
            List<String> ids = id.isEmpty()
                    ? listing.backups().stream().map(BackupSummary::id).toList()
                    : List.of(id);
            if (ids.isEmpty()) {
                throw new IOException("there is no backup in " + place);
            }
            // All are verified, because a damaged one counts as good until it is marked.
            List<String> problems = new ArrayList<>();
            List<StoredBackup> results = new ArrayList<>();
            for (String one : ids) {
                admin.progress("Verifying backup " + (results.size() + 1) + " of " + ids.size() + ": " + one);
                try {
                    proof.verify(repository.read(one));
                    results.add(
                            new StoredBackup(one, repository.noteVerified(one).toString(), ""));
                    if (!admin.printsJson()) {
                        admin.print(one + " is whole");
                    }
                } catch (DamagedException e) {
                    problems.add(String.valueOf(e.getMessage()));
                    results.add(new StoredBackup(one, null, problems.getLast()));
                }
            }
            if (admin.printsJson()) {
                admin.print(JsonMapper.shared().writeValueAsString(results));
            }
            if (!problems.isEmpty()) {
                throw new DamagedException(String.join("; ", problems));
            }
        });
    }

    @Command(name = "delete", description = "Delete a backup and the files that only it uses. Needs no server.")
    int delete(
            @Parameters(paramLabel = "PLACE", description = PLACE) String location,
            @Parameters(paramLabel = "ID", description = "The backup, as 'list' shows it.") String id,
            @Mixin BackupOptions options,
            @Mixin Confirmation confirmation)
            throws AdminFailure, IOException {
        confirmation.ask(admin, "Delete the backup " + id + " in " + location + "?");
        BackupPlace place = options.at(location);
        return in(place, target -> place.toChange(target).delete(id));
    }

    @Command(
            name = "expire",
            description = "Delete all backups except those that --last and --days keep. Needs no server.")
    int expire(
            @Parameters(paramLabel = "PLACE", description = PLACE) String location,
            @Mixin Keep keep,
            @Mixin BackupOptions options,
            @Mixin Confirmation confirmation)
            throws AdminFailure, IOException {
        ExpiryRule rule = keep.rule();
        confirmation.ask(admin, "Delete all backups in " + location + " except " + keep + "?");
        BackupPlace place = options.at(location);
        return in(place, target -> {
            admin.progress("Deleting expired backups");
            List<String> expired = List.copyOf(place.toChange(target).expire(rule));
            if (admin.printsJson()) {
                admin.print(JsonMapper.shared().writeValueAsString(Map.of("deleted", expired)));
            } else {
                expired.forEach(one -> admin.print(one + " is deleted"));
            }
        });
    }
}

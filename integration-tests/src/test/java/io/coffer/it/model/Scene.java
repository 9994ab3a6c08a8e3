package io.coffer.it.model;

import static io.coffer.it.model.Bucket.Trait.LOCKABLE;
import static io.coffer.it.model.Bucket.Trait.RECOVERABLE;
import static io.coffer.it.model.Bucket.Trait.VERSIONED;
import static io.coffer.it.model.Bucket.Trait.WATCHED;

import io.coffer.gateway.store.tier.LockSettings;
import io.coffer.it.CofferCommand;
import io.coffer.it.StoreProcess;
import io.coffer.it.event.Webhook;
import io.coffer.it.sftp.SftpStore;
import io.coffer.it.swift.SwiftStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/** The parts of one run: the store under test, a second store as its remote, a webhook, the clock and the model. */
final class Scene implements AutoCloseable {
    /** The name under which each site knows the other. */
    static final String OTHER = "other";

    /** The remote has one disk. */
    static final String REMOTE_POLICY = "replica-1";

    final Deployment deployment;
    final Path directory;
    final Journal journal;
    final SteppedClock clock;
    final Site store;
    final Site remote;
    final Upgrade upgrade;
    final Webhook webhook = new Webhook();
    final Model model = new Model();
    final Moves moves = new Moves(this);
    final Views views = new Views(this);
    final Rollbacks rollbacks = new Rollbacks(this);

    /** The mode of new retentions. Versions in compliance mode can never be deleted, so they come last. */
    volatile String lockMode = Lock.GOVERNANCE;

    /** The location of the next backup. A renewal needs a new one. */
    volatile Path backups;

    volatile boolean isRestored;
    volatile boolean isRecovered;

    Scene(Deployment deployment, boolean isUpgraded, Path directory) throws IOException {
        this.deployment = deployment;
        this.directory = directory;
        backups = directory.resolve("backups");
        journal = new Journal(directory.resolve("journal"));
        clock = new SteppedClock(directory.resolve("clock"));
        store = new Site("store", clock);
        remote = new Site("remote", clock);
        upgrade = new Upgrade(this, isUpgraded);
    }

    /** Starts both sites, and switches every capability on. */
    void start(Random random) throws IOException, InterruptedException {
        Map<String, String> environment = new HashMap<>(SwiftStore.ON);
        environment.putAll(SftpStore.ON);
        environment.put("COFFER_JAVA_OPTS", CofferCommand.SHORT_LIVED + " " + clock.option());
        environment.put("COFFER_MEMORY", "2GiB");
        environment.put("COFFER_ENCRYPTION_CUSTOMER_KEYS", "always");
        environment.put("COFFER_LIFECYCLE_LOOK", "1s");
        Host other = Deployment.addServer(remote, directory.resolve("remote"), 1, environment);
        other.launch();
        environment.put(
                "COFFER_LOCKS_TIERS",
                LockSettings.entry(
                        other.root.endpoint().toString(), StoreProcess.ACCESS_KEY, Operator.LOCKED_TIER_BUCKET));
        // With such a key, the previous release encrypts every object too.
        if (random.nextBoolean() && !upgrade.isNeeded()) {
            environment.put(
                    "COFFER_ENCRYPTION_ROOT_KEY",
                    Base64.getEncoder().encodeToString(Content.of(random, 32).bytes()));
        }
        deployment.start(store, directory.resolve("store"), environment, upgrade);
        other.awaitReady();
        for (Site site : List.of(store, remote)) {
            site.admin("POST", "kms/keys", Map.of("alias", Encryption.ALIAS));
        }
        introduce(store, OTHER, remote);
        introduce(remote, OTHER, store);
        if (store.isCluster()) {
            Flash.define(store);
        }
        createBuckets(random);
        Operator.defineClasses(this);
        views.setWindows(Views.SHORT_WINDOW);
    }

    /** Makes a site a remote of another. */
    static void introduce(Site site, String name, Site other) {
        site.admin(
                "PUT",
                "remotes/" + name,
                Map.of(
                        "endpoint",
                        other.hosts.getFirst().root.endpoint().toString(),
                        "accessKey",
                        other.rootKey().accessKey(),
                        "secretKey",
                        other.rootKey().secretKey()));
    }

    private void createBuckets(Random random) {
        model.add(new Bucket(store, "plain", WATCHED), 6);
        model.add(new Bucket(store, "versioned", VERSIONED, WATCHED), 3);
        model.add(new Bucket(store, "vault", VERSIONED, LOCKABLE, WATCHED), 3);
        model.add(new Bucket(store, "kept-plain", RECOVERABLE, WATCHED), 3);
        model.add(new Bucket(store, "kept-versioned", RECOVERABLE, VERSIONED, WATCHED), 2);
        Bucket here = model.add(new Bucket(store, "mirrored", VERSIONED, LOCKABLE), 4);
        // At the store, a window would keep the replicated versions out of most tiers.
        Bucket there = model.add(new Bucket(remote, "mirrored", RECOVERABLE, VERSIONED, LOCKABLE), 4);
        here.twin = there;
        there.twin = here;
        model.buckets.forEach(bucket ->
                bucket.createAt(bucket.site, bucket.site == store ? firstPolicy(bucket, random) : REMOTE_POLICY));
        String target = store.admin("PUT", "event-targets/hook", Map.of("url", webhook.url(), "setAside", true))
                .path("arn")
                .asString();
        for (Bucket bucket : model.buckets) {
            if (random.nextBoolean()) {
                bucket.site.admin("PUT", bucket.route("profile"), Map.of("switches", Map.of("s3.compression", "zstd")));
            }
            if (bucket.twin != null) {
                bucket.site.admin("PUT", bucket.route("replication"), Map.of("destination", OTHER + "/" + bucket.name));
            }
            if (bucket.is(WATCHED)) {
                store.admin("PUT", bucket.route("search-index"), Map.of());
                store.s3("PUT", "/" + bucket.name + "?notification", """
                        <NotificationConfiguration><QueueConfiguration><Queue>%s</Queue>
                        <Event>s3:ObjectCreated:*</Event><Event>s3:ObjectRemoved:*</Event><Event>s3:ObjectTagging:*</Event><Event>s3:ObjectRetention:Put</Event>
                        </QueueConfiguration></NotificationConfiguration>""".formatted(target));
            }
        }
        webhook.refuseNextEvent();
    }

    private String firstPolicy(Bucket bucket, Random random) {
        String any = Operator.anyPolicy(store, random);
        return store.isCluster()
                ? Map.of("plain", Flash.MIXED, "versioned", Flash.FAST).getOrDefault(bucket.name, any)
                : any;
    }

    void advanceClock(Duration step) {
        clock.advance(step);
        journal.note("the clock moves by " + step + " to " + clock.now());
    }

    /** Records a broken promise. The run ends at the next {@link Journal#requireNoFailure}. */
    void report(Finding finding) {
        journal.found(finding);
    }

    /** The number of times that a process of the store was started. */
    int starts() {
        return store.hosts.stream().mapToInt(host -> host.starts.get()).sum();
    }

    List<Host> hosts() {
        return Stream.concat(store.hosts.stream(), remote.hosts.stream()).toList();
    }

    @Override
    public void close() throws IOException {
        // An interrupted run must still end its processes and unmount its disks.
        boolean wasInterrupted = Thread.interrupted();
        try (store;
                remote;
                webhook) {
            journal.note("the run ends");
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}

package io.coffer.it.model;

import io.coffer.it.store.RawResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The operator, who changes the store while clients use it. None of this may change an object, so the model learns only of backups.
 *
 * <p>The choices are conversions with packing, drains, rebalancing, splits, transitions, recalls, rewraps, quotas, rebuilds of search indexes, a
 * right of replication that is withdrawn and restored, backups, and steps of the clock from two minutes to a day. A cluster adds the drain and the
 * maintenance of a host, a change of a disk's class, and the report of health during a fault.
 */
final class Operator {
    static final String ARCHIVE = "ARCHIVE";

    /** A remote archive. The remote gives its objects out only after a restore there. */
    static final String DEEP = "DEEP";

    static final String TIER_BUCKET = "tiers";

    /** The bucket of the archive. It has Object Lock, and is the only one that the hosts allow for locked versions. */
    static final String LOCKED_TIER_BUCKET = "locked-tiers";

    static final List<String> REMOTE_TIERS = List.of("WARM", ARCHIVE, DEEP, Thief.TIER);

    /** The classes that clients and rules name. The ordinary remote tier is the most frequent. */
    private static final List<String> CLASSES = List.of("WARM", "WARM", "CODED", ARCHIVE, DEEP);

    /** The routes whose answers take the most memory. */
    static final List<String> LONG_ANSWERS =
            List.of("support-bundle", "audit", "requests", "history", "volumes", "openapi.json");

    /** Each tolerates the one fault that happens at a time. */
    private static final List<String> POLICIES = List.of("ec-2+1", "ec-2+1", "replica-2", "replica-3");

    private static final List<Duration> STEPS = List.of(
            Duration.ofMinutes(2),
            Duration.ofMinutes(20),
            Duration.ofMinutes(20),
            Duration.ofHours(2),
            Duration.ofHours(26));

    private final Scene scene;
    private final Site store;
    private final Deck<Choice> deck;
    private Random random = new Random(0);
    private String action = "";

    private final List<Choice> choices = List.of(
            new Choice("convert", 4, this::convert),
            new Choice("drain", 2, this::drain),
            new Choice("rebalance", 2, this::rebalance),
            new Choice("split", 3, this::split),
            new Choice("transition", 4, this::transition),
            new Choice("recall", 2, this::recall),
            new Choice("rewrap", 2, this::rewrap),
            new Choice("quota", 2, this::setQuota),
            new Choice("compression", 1, this::switchCompression),
            new Choice("search index", 1, this::rebuildIndex),
            new Choice("withdrawn right", 2, this::withdrawReplication),
            new Choice("backup", 1, this::backUp),
            new Choice("clock", 4, this::letTimePass));

    private final List<Choice> choicesInCluster = List.of(
            new Choice("host drain", 2, this::drainHost),
            new Choice("disk class", 3, this::changeClass),
            new Choice("maintenance", 1, this::maintainHost),
            new Choice("health", 2, this::readHealth));

    Operator(Scene scene, long seed) {
        this.deck = Choice.deck(
                seed,
                scene.deployment == Deployment.CLUSTER
                        ? Stream.concat(choices.stream(), choicesInCluster.stream())
                                .toList()
                        : choices);
        this.scene = scene;
        this.store = scene.store;
    }

    static String anyPolicy(Site store, Random random) {
        return Choice.any(
                random, store.isCluster() && random.nextBoolean() ? List.of(Flash.MIXED, Flash.FAST) : POLICIES);
    }

    /** In a remote archive, an append or a rename would stop the replication or the write-back of its version until a restore. */
    static String anyClass(Random random, Bucket bucket) {
        String chosen = Choice.any(random, CLASSES);
        return chosen.equals(DEEP) && (bucket.twin != null || bucket.is(Bucket.Trait.MOVING)) ? ARCHIVE : chosen;
    }

    static void defineClasses(Scene scene) {
        scene.remote.s3("PUT", "/" + TIER_BUCKET, "");
        scene.remote.s3("PUT", "/" + LOCKED_TIER_BUCKET, "", "x-amz-bucket-object-lock-enabled", "true");
        String place = Scene.OTHER + "/" + TIER_BUCKET;
        scene.store.admin("PUT", "tiers/WARM", Map.of("place", place + "/warm"));
        scene.store.admin(
                "PUT",
                "tiers/" + ARCHIVE,
                Map.of("place", Scene.OTHER + "/" + LOCKED_TIER_BUCKET + "/archive", "archive", true));
        scene.remote.s3("PUT", "/shelf", "");
        Scene.introduce(scene.remote, "self", scene.remote);
        scene.remote.admin("PUT", "tiers/GLACIER", Map.of("place", "self/shelf", "archive", true));
        scene.store.admin(
                "PUT", "tiers/" + DEEP, Map.of("place", place + "/deep", "archive", true, "remoteClass", "GLACIER"));
        scene.store.admin("PUT", "tiers/CODED", Map.of("policy", "ec-2+1"));
    }

    void act(long seed) {
        random = new Random(seed);
        Choice choice = deck.next();
        action = choice.name();
        choice.action().run();
    }

    /** The job {@code packing} follows a conversion to an erasure code. */
    private void convert() {
        order("POST", anyBucket().route("convert"), Map.of("policy", anyPolicy(store, random)));
    }

    /** Gives every bucket another policy, so that each run converts objects of all kinds. */
    void convertAll() {
        for (JsonNode bucket : store.list("usage")) {
            String policy = switch (bucket.path("protection").asString()) {
                case Flash.MIXED -> Flash.FAST;
                case Flash.FAST -> Flash.MIXED;
                case "ec-2+1" -> "replica-3";
                default -> "ec-2+1";
            };
            store.admin("POST", "buckets/" + bucket.path("bucket").asString() + "/convert", Map.of("policy", policy));
        }
    }

    /** Takes one disk out of the class flash, or puts it back. */
    void changeClass() {
        action = "disk class";
        Flash.among(look("disks")).stream()
                .findFirst()
                .ifPresent(disk -> order("PUT", Flash.route(disk), Map.of("diskClass", Flash.otherClass(disk))));
    }

    /** Ends the last drain, or begins one. */
    private void drain() {
        int chosen = random.nextInt(Deployment.DISKS * (store.isCluster() ? 2 : 1));
        List<JsonNode> disks = look("disks");
        if (!undrainDisks() && chosen < disks.size()) {
            order("POST", "disks/" + nameOf(disks.get(chosen)) + "/drain", Map.of());
        }
    }

    /** Returns whether there was a drain. That of a whole host continues. */
    private boolean undrainDisks() {
        List<JsonNode> drains = look("drains");
        drains.forEach(drain -> order("POST", "disks/" + drain.path("diskId").asString() + "/undrain", Map.of()));
        return !drains.isEmpty();
    }

    /** A disk as {@code HOST:PATH} in a URL. One that a restore has made up has only its id. */
    private String nameOf(JsonNode disk) {
        String path = disk.path("path").asString();
        return look("hosts").stream()
                .filter(host ->
                        !path.isEmpty() && host.path("nodeIds").valueStream().anyMatch(disk.path("nodeId")::equals))
                .map(host -> Stored.encoded(host.path("name").asString() + ":" + path)
                        .replace("%2F", "/")
                        .replace("+", "%20"))
                .findFirst()
                .orElse(disk.path("diskId").asString());
    }

    /** Ends or begins the drain of the last host. The others have the three metaservers, and so cannot be drained. */
    private void drainHost() {
        boolean isDrained = look("hosts").stream()
                .anyMatch(host -> host.path("task").asString().startsWith("DRAIN"));
        if (!isDrained) {
            undrainDisks();
        }
        order("POST", "hosts/" + store.hosts.getLast().name + (isDrained ? "/undrain" : "/drain"), Map.of());
    }

    /** The maintenance ends by itself, at the latest with the next step of the clock. */
    private void maintainHost() {
        order("POST", "hosts/" + Choice.any(random, store.hosts).name + "/maintain", Map.of("duration", "1min"));
    }

    /** It uses no state of the operator, so any thread may call it. A fault may refuse the call. */
    void readLongAnswer(String route) {
        RawResponse answer = store.tryAdmin("GET", route, Map.of());
        scene.journal.note("operator: GET " + route + ": " + Site.describe(answer));
        scene.journal.count(route, answer.status() == 200);
    }

    /** Most alarms last only as long as a fault, so the checks after a round do not see them. */
    private void readHealth() {
        RawResponse answer = order("GET", "health", Map.of());
        if (answer.status() == 200) {
            Causes.contradictions(Site.json(answer)).forEach(scene::report);
        }
    }

    /** Rebalancing begins by itself when a drain has ended or a disk has filled up. */
    private void rebalance() {
        order("PUT", "rebalance", Map.of("prefer", Choice.any(random, List.of("space", "spread"))));
    }

    private void split() {
        Bucket bucket = anyBucket();
        String key = Choice.any(random, bucket.keys).name;
        if (store.isCluster()) {
            order("POST", bucket.route("split"), Map.of("key", key));
        }
    }

    private void transition() {
        Bucket bucket = anyBucket();
        String rules = transitionRules("c" + random.nextInt(Model.CLIENTS), anyClass(random, bucket));
        String target = "/" + bucket.name + "?lifecycle";
        judge(
                target + " " + rules,
                random.nextInt(4) == 0 ? store.send("DELETE", target, "") : store.send("PUT", target, rules));
    }

    /** Rules that move the current versions with a prefix to a class at once, and the others after a day. */
    static String transitionRules(String prefix, String storageClass) {
        return ("<LifecycleConfiguration><Rule><Status>Enabled</Status>"
                        + "<Filter><And><Prefix>%s</Prefix><ObjectSizeGreaterThan>1</ObjectSizeGreaterThan></And></Filter>"
                        + "<Transition><Date>2020-01-01T00:00:00Z</Date><StorageClass>%2$s</StorageClass></Transition>"
                        + "<NoncurrentVersionTransition><NoncurrentDays>1</NoncurrentDays><StorageClass>%2$s</StorageClass></NoncurrentVersionTransition>"
                        + "</Rule></LifecycleConfiguration>")
                .formatted(prefix, storageClass);
    }

    /** Ends the last recall, or begins one. */
    private void recall() {
        String chosen = Choice.any(random, CLASSES);
        List<JsonNode> recalled = look("tiers").stream()
                .filter(tier -> tier.path("state").asString().startsWith("RECALL"))
                .toList();
        recalled.forEach(tier -> order("POST", "tiers/" + tier.path("name").asString() + "/resume", Map.of()));
        if (recalled.isEmpty()) {
            order("POST", "tiers/" + chosen + "/recall", Map.of());
        }
    }

    private void rewrap() {
        for (JsonNode key : look("kms/keys")) {
            String route = "kms/keys/" + key.path("keyId").asString();
            if (order("POST", route + "/rotate", Map.of()).status() < 300) {
                order("POST", route + "/rewrap", Map.of());
            }
        }
    }

    /** A bucket gets a limit near its use, or loses it. The account gets one that only counts. */
    private void setQuota() {
        Bucket bucket = Choice.any(
                random,
                scene.model.buckets.stream()
                        .filter(one -> one.is(Bucket.Trait.WATCHED))
                        .toList());
        long used = scene.model.bytesOf(bucket);
        switch (random.nextInt(4)) {
            case 0 -> order("DELETE", bucket.route("quota"), Map.of());
            case 1 -> order("PUT", "accounts/root/quota", Map.of("bytes", 1L << 40));
            default -> order("PUT", bucket.route("quota"), Map.of("bytes", used + random.nextInt(2 << 20)));
        }
    }

    private void switchCompression() {
        order(
                "PUT",
                anyBucket().route("profile"),
                Map.of("switches", Map.of("s3.compression", Choice.any(random, List.of("zstd", "off")))));
    }

    private void rebuildIndex() {
        Bucket bucket = anyBucket();
        if (bucket.is(Bucket.Trait.WATCHED)) {
            order("POST", bucket.route("search-index/rebuild"), Map.of());
        }
    }

    /** One direction of the replication loses a right for a moment. The act restores it, so no check and no backup sees the policy. */
    private void withdrawReplication() {
        Bucket bucket = Choice.any(
                random,
                scene.model.buckets.stream().filter(one -> one.twin != null).toList());
        String target = "/" + bucket.name + "?policy";
        String denial = """
        {"Version": "2012-10-17", "Statement": [{"Effect": "Deny", "Principal": "*",
         "Action": "s3:GetObjectVersionForReplication", "Resource": "arn:aws:s3:::%s/*"}]}""".formatted(bucket.name);
        scene.journal.note("operator: the replication of " + bucket + " loses a right");
        bucket.site.s3("PUT", target, denial);
        Waits.untilNone("the replication of " + bucket + " names its missing right", () -> {
            JsonNode status = bucket.site.list(bucket.route("replication")).getFirst();
            return status.path("failure").asString().startsWith("Not permitted") ? "" : status.toString();
        });
        Waits.pause(random.nextInt(500, 2500));
        judge("DELETE " + target + " at " + bucket.site, bucket.site.insist("DELETE", target, ""));
    }

    /** The model keeps the last complete backup. */
    void backUp() {
        action = "backup";
        Path location = scene.backups;
        scene.model.beginBackup();
        RawResponse ordered = order(
                "POST",
                "backup",
                Map.of("location", location.toString(), "takeOver", scene.isRestored || scene.isRecovered));
        String id = null;
        if (ordered.status() < 300) {
            JsonNode job = Site.json(ordered).path("job");
            AtomicReference<JsonNode> last = new AtomicReference<>();
            // The backup of a killed writer fails after a minute of silence, for which the operator does not wait.
            int starts = scene.starts();
            Waits.until("the backup ends", () -> {
                last.set(store.get("backup"));
                return List.of("DONE", "FAILED")
                                .contains(last.get().path("state").asString())
                        || scene.starts() != starts;
            });
            scene.journal.note("the backup is " + last.get());
            id = last.get().path("job").equals(job)
                            && last.get().path("state").asString().equals("DONE")
                    ? last.get().path("id").asString()
                    : null;
        }
        scene.model.endBackup(id, location, scene.clock.now());
    }

    private void letTimePass() {
        scene.advanceClock(Choice.any(random, STEPS));
    }

    /** The number of buckets changes with adoptions, so the draw does not depend on it. */
    private Bucket anyBucket() {
        List<Bucket> buckets = scene.model.bucketsAt(store);
        return buckets.get((int) (random.nextDouble() * buckets.size()));
    }

    private List<JsonNode> look(String route) {
        RawResponse answer = store.tryAdmin("GET", route, Map.of());
        return answer.status() == 200
                ? Site.json(answer).path("items").valueStream().toList()
                : List.of();
    }

    private RawResponse order(String method, String route, Map<String, ?> document) {
        return judge(method + " " + route + " " + document, store.tryAdmin(method, route, document));
    }

    /** A conflict is a proper answer, as to a drain that cannot finish. So is the refusal of a rule whose class is being recalled. */
    private RawResponse judge(String request, RawResponse answer) {
        scene.journal.note("operator: " + request + ": " + Site.describe(answer));
        scene.journal.count(action, answer.status() < 300);
        if (answer.status() >= 300
                && answer.status() != 409
                && !answer.text().contains("a transition needs a storage class")
                && !Site.isPassing(answer)) {
            scene.report(Finding.of(Promise.ANSWERS, request + " gets " + Site.describe(answer)));
        }
        return answer;
    }
}

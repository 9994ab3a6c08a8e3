package io.coffer.common.metadata.replica;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.proto.metadata.ReplicaMessages;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The rules of a bucket for one destination, which are the definition of a subscription. It decides which versions are still to be sent. */
public final class ReplicationDestination {
    public static final String CONSUMER_PREFIX = "replication:";

    private final RemoteBucket bucket;
    private final long id;
    private final Kind kind;
    private final Generation generation;
    private final String role;
    private final List<ReplicationRule> rules;
    private final String author;
    private final TrialReport trial;
    private final boolean requiresEncryption;

    public enum Kind {
        /** Another Coffer cluster, which keeps the ids and dates of versions. */
        COFFER,
        /** Any other S3 store. */
        FOREIGN,
        /** The store that the bucket adopts. It is no part of the bucket's replication configuration. */
        WRITE_BACK
    }

    /**
     * A generation of a destination. Only receipts of the current generation count.
     *
     * @param millis its start
     * @param resynchronised whether it also sends the replicas and the excluded existing versions from before its start
     */
    public record Generation(long millis, boolean resynchronised) {}

    /** @param role the text of the configuration's Role, which has no effect */
    public ReplicationDestination(
            RemoteBucket bucket, Kind kind, Generation generation, String role, List<ReplicationRule> rules) {
        this(bucket, kind, generation, role, rules, "", TrialReport.NONE, false);
    }

    private ReplicationDestination(
            RemoteBucket bucket,
            Kind kind,
            Generation generation,
            String role,
            List<ReplicationRule> rules,
            String author,
            TrialReport trial,
            boolean requiresEncryption) {
        this.bucket = bucket;
        this.id = bucket.id();
        this.kind = kind;
        this.generation = generation;
        this.role = role;
        this.rules = List.copyOf(rules);
        this.author = author;
        this.trial = trial;
        this.requiresEncryption = requiresEncryption;
    }

    public RemoteBucket bucket() {
        return bucket;
    }

    public Kind kind() {
        return kind;
    }

    public Generation generation() {
        return generation;
    }

    public String role() {
        return role;
    }

    public List<ReplicationRule> rules() {
        return rules;
    }

    /** The encoded sender of the rules; empty if none is recorded. */
    public String author() {
        return author;
    }

    public ReplicationDestination withAuthor(String other) {
        return new ReplicationDestination(bucket, kind, generation, role, rules, other, trial, requiresEncryption);
    }

    public TrialReport trial() {
        return trial;
    }

    public ReplicationDestination with(TrialReport other) {
        return new ReplicationDestination(bucket, kind, generation, role, rules, author, other, requiresEncryption);
    }

    /**
     * Whether the destination must also encrypt the objects that are encrypted only by this store's default. That holds
     * for destinations that are set up from cluster version 9 on.
     */
    public boolean requiresEncryption() {
        return requiresEncryption;
    }

    public ReplicationDestination requiringEncryption(boolean required) {
        return new ReplicationDestination(bucket, kind, generation, role, rules, author, trial, required);
    }

    /** The same destination with all its receipts outdated. */
    public ReplicationDestination inNextGeneration(long nowMillis, boolean resynchronised) {
        Generation next = new Generation(Math.max(nowMillis, generation.millis() + 1), resynchronised);
        return new ReplicationDestination(bucket, kind, next, role, rules, author, trial, requiresEncryption);
    }

    public String consumer() {
        return CONSUMER_PREFIX + bucket;
    }

    /** The matching rule with the highest priority, if that sends the version; otherwise null. */
    public @Nullable ReplicationRule ruleFor(ObjectVersion version) {
        ReplicationRule best = null;
        for (ReplicationRule rule : rules) {
            if (rule.matches(version) && (best == null || priority(rule) > priority(best))) {
                best = rule;
            }
        }
        return best != null && best.sends(version) ? best : null;
    }

    private static int priority(ReplicationRule rule) {
        return Objects.requireNonNullElse(rule.priority(), 0);
    }

    /** Whether the destination should have the version, wherever that was made. */
    public boolean covers(ObjectVersion version) {
        ReplicationRule rule = ruleFor(version);
        return rule != null && (!isExcludedAsExisting(rule, version) || receipt(version) != null);
    }

    private boolean isExcludedAsExisting(ReplicationRule rule, ObjectVersion version) {
        return Objects.equals(rule.selection().existing(), false)
                && madeMillis(version) < rule.sinceMillis()
                && !isResent(version);
    }

    private boolean isResent(ObjectVersion version) {
        return generation.resynchronised() && madeMillis(version) <= generation.millis();
    }

    private static long madeMillis(ObjectVersion version) {
        return version.provenance().source() == Provenance.Source.CLIENT
                        || version.provenance().arrivedMillis() == 0
                ? version.sequenceMillis()
                : version.provenance().arrivedMillis();
    }

    /**
     * Whether the version or a change of it is still to be sent. A replica is never sent on to another store of its kind, so there are no loops.
     *
     * @param logged whether an entry of the change log says that it is new, so that no clock decides about that
     */
    public boolean isOutstanding(ObjectVersion version, boolean logged) {
        ReplicationRule rule = ruleFor(version);
        if (rule == null) {
            return false;
        }
        Provenance provenance = version.provenance();
        Provenance.Receipt receipt = receipt(version);
        boolean own = isOwn(version);
        boolean followsChanges =
                own || (kind != Kind.FOREIGN && Objects.equals(rule.selection().replicaChanges(), true));
        if (receipt != null && receipt.generation() == generation.millis()) {
            return !receipt.isComplete() || (followsChanges && receipt.revision() < provenance.revision());
        }
        if (own) {
            return logged || receipt != null || !isExcludedAsExisting(rule, version);
        }
        return (followsChanges && provenance.revision() > 0) || isOwed(version);
    }

    /** Whether this bucket is the one that sends the version to the destination. */
    private boolean isOwn(ObjectVersion version) {
        return switch (version.provenance().source()) {
            case CLIENT, EXPIRATION -> true;
            case MINIO, ADOPTION -> kind == Kind.COFFER;
            case COFFER -> false;
        };
    }

    /**
     * Whether an outstanding version is to be created at a destination that lacks it. Otherwise only its changes are outstanding, and a destination
     * that lacks it has deleted it, or gets it from another site.
     */
    public boolean isOwed(ObjectVersion version) {
        Provenance.Receipt receipt = receipt(version);
        boolean hasArrived = receipt != null && receipt.generation() == generation.millis() && receipt.hasArrived();
        return !hasArrived && (isOwn(version) || (kind != Kind.WRITE_BACK && isResent(version)));
    }

    public Provenance.@Nullable Receipt receipt(ObjectVersion version) {
        return version.provenance().receipt(id);
    }

    /** The receipt for the version as it is now. */
    public ReplicaCommand.VersionReceipt receiptFor(ObjectVersion version, @Nullable String copy, String upload) {
        return receiptFor(version, false, copy, upload);
    }

    /** The receipt of a failed attempt. It keeps the last copy and the unfinished upload. */
    public ReplicaCommand.VersionReceipt failureOf(ObjectVersion version) {
        Provenance.Receipt before = receipt(version);
        return before == null
                ? receiptFor(version, true, null, "")
                : receiptFor(version, true, before.copy(), before.upload());
    }

    /** The receipt of an attempt that has made a copy, but not with all attributes. */
    public ReplicaCommand.VersionReceipt failureOf(ObjectVersion version, String copy) {
        return receiptFor(version, true, copy, "");
    }

    private ReplicaCommand.VersionReceipt receiptFor(
            ObjectVersion version, boolean failed, @Nullable String copy, String upload) {
        return new ReplicaCommand.VersionReceipt(
                version.key(),
                version.version(),
                new Provenance.Receipt(
                        id, generation.millis(), version.provenance().revision(), failed, copy, upload));
    }

    public Subscription subscription(int idClass) {
        return new Subscription(consumer(), encode(), true, idClass);
    }

    public ByteBuffer encode() {
        ReplicaMessages.ReplicationDestination.Builder m = ReplicaMessages.ReplicationDestination.newBuilder();
        if (!trial.equals(TrialReport.NONE)) {
            m.setTrial(trial.toMessage());
        }
        return m.setRemote(bucket.remote())
                .setBucket(bucket.bucket())
                .setCoffer(kind == Kind.COFFER)
                .setWriteBack(kind == Kind.WRITE_BACK)
                .setGeneration(generation.millis())
                .setResynchronised(generation.resynchronised())
                .setRole(role)
                .setAuthor(author)
                .setRequiresEncryption(requiresEncryption)
                .addAllRules(Messages.map(rules, ReplicationRule::toMessage))
                .build()
                .toByteString()
                .asReadOnlyByteBuffer();
    }

    public static ReplicationDestination decode(ByteBuffer definition) {
        ReplicaMessages.ReplicationDestination m =
                Messages.parse(ReplicaMessages.ReplicationDestination.parser(), definition.duplicate());
        return new ReplicationDestination(
                new RemoteBucket(m.getRemote(), m.getBucket()),
                m.getCoffer() ? Kind.COFFER : m.getWriteBack() ? Kind.WRITE_BACK : Kind.FOREIGN,
                new Generation(m.getGeneration(), m.getResynchronised()),
                m.getRole(),
                Messages.map(m.getRulesList(), ReplicationRule::fromMessage),
                m.getAuthor(),
                TrialReport.fromMessage(m.getTrial()),
                m.getRequiresEncryption());
    }

    /**
     * A hash that changes when the bucket needs another scan. It ignores the finding that copies are unencrypted, which
     * needs no scan.
     */
    public static int hashOfRules(ByteBuffer definition) {
        ReplicationDestination stored = decode(definition);
        return stored.trial.hasUnencryptedCopies()
                ? stored.with(stored.trial.withUnencryptedCopies(false))
                        .encode()
                        .hashCode()
                : definition.hashCode();
    }
}

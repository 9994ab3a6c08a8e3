package io.coffer.gateway.store.rewrite;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.id.GroupId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobException;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.rewrite.FoundPlaintext;
import io.coffer.common.metadata.rewrite.FoundRun;
import io.coffer.common.metadata.rewrite.PlaintextCommand;
import io.coffer.common.metadata.rewrite.PlaintextQuery;
import io.coffer.common.metadata.rewrite.PlaintextWalk;
import io.coffer.common.metadata.rewrite.PlaintextWalks;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.common.time.Ticker;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.GroupRounds;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.WorkAssignment;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts the objects that earlier releases stored in plaintext, and on request those with exposed data keys ({@link Reencryption}).
 * It carries out this gateway's share of the {@link PlaintextWalk}s that the bucket
 * groups have queued, a page in each step. The groups check the result and store the progress, so any gateway can continue. Used by one thread.
 */
public final class Encryptor implements Step {
    private static final int WALKS_PER_PAGE = 64;
    private static final Duration BETWEEN_ROUNDS = Duration.ofSeconds(2);
    private static final Duration AFTER_PROBLEM = Duration.ofSeconds(10);
    private static final Duration LONGEST_STEP = Duration.ofMinutes(10);

    /** These refusals mean that something has changed during a page, which the next round repeats. */
    private static final Set<Refusal> OUTDATED =
            Set.of(Refusal.SOURCE_CHANGED, Refusal.NO_SUCH_BUCKET, Refusal.SEAL_TOO_OLD, Refusal.WRONG_PARTITION);

    private final Rewrites rewrites;
    private final MetadataService metadata;
    private final WorkAssignment.Source share;
    private final GroupRounds rounds;

    /** The groups that have always encrypted. They are not asked again until exposed runs are wanted. */
    private final Set<GroupId> exempt = new HashSet<>();

    /** The renewal that the groups should work for in this round; 0 for none. */
    private long renewalMillis;

    /** Whether a walk of this round has met a problem. */
    private boolean hasProblem;

    /** Null between steps. */
    private volatile @Nullable Instant stepBegan;

    Encryptor(Rewrites rewrites, WorkAssignment.Source share) {
        this.rewrites = rewrites;
        this.metadata = rewrites.metadata;
        this.share = share;
        this.rounds = new GroupRounds(this::beginRound, group -> list(group, null));
    }

    Job job() {
        return Job.of(JobKind.ENCRYPTION, this, () -> Duration.ZERO, () -> hasProblem ? AFTER_PROBLEM : BETWEEN_ROUNDS)
                .watching(Changes.Kind.DATA)
                .late(this::lateness)
                .awakeWhile(rounds::mayHaveWork)
                .resting(new Pace(metadata::routedCalls, Ticker.SYSTEM)::restFactor)
                .firstAfter(BETWEEN_ROUNDS);
    }

    @Override
    public Progress run() throws Exception {
        stepBegan = rewrites.clock.instant();
        try {
            return rounds.run();
        } finally {
            stepBegan = null;
        }
    }

    /** The time by which the present step is overdue. A step that hangs records no problem, so only this reveals it. Any thread may ask. */
    public Duration lateness() {
        Instant began = stepBegan;
        return began == null ? Duration.ZERO : Duration.between(began.plus(LONGEST_STEP), rewrites.clock.instant());
    }

    private List<GroupId> beginRound() throws RequestException {
        hasProblem = false;
        if (!rewrites.keys.converted().isUsable()) {
            return List.of();
        }
        renewalMillis = rewrites.reencryption().requested();
        return rewrites.bucketGroups().stream()
                .filter(group -> renewalMillis != 0 || !exempt.contains(group))
                .toList();
    }

    private void list(GroupId group, @Nullable PlaintextWalk after) throws RefusedException, RequestException {
        PlaintextWalks page = metadata.query(group, new PlaintextQuery.ListPlaintextWalks(after, WALKS_PER_PAGE));
        if (after == null && renewalMillis != 0 && page.renewalMillis() != renewalMillis) {
            rewrites.reencryption().begin(group, renewalMillis);
            page = metadata.query(group, new PlaintextQuery.ListPlaintextWalks(null, WALKS_PER_PAGE));
        }
        if (page.neverAny()) {
            exempt.add(group);
        }
        List<PlaintextWalk> walks = rounds.found(group, page.walks());
        LongPredicate isMine = share.get();
        for (PlaintextWalk walk : walks) {
            if (isMine.test(walk.bucket().value() + group.value())) {
                rounds.then(() -> advance(group, walk));
            }
        }
        if (walks.size() == WALKS_PER_PAGE) {
            rounds.then(() -> list(group, walks.getLast()));
        }
    }

    private void advance(GroupId group, PlaintextWalk walk) throws RefusedException, RequestException {
        Bucket bucket = rewrites.buckets.findEvenDeleted(walk.bucket()).orElse(null);
        Partition partition = bucket == null ? null : bucket.partitionIn(group).orElse(null);
        if (bucket == null || partition == null) {
            metadata.submit(group, new PlaintextCommand.DropPlaintextWalks(walk.bucket()));
            return;
        }
        // The walk waits for a deletion, because that may be cancelled.
        if (!bucket.hasUpkeep()) {
            return;
        }
        try {
            rewrites.buckets.settle(bucket);
            encryptPage(bucket, partition, walk);
        } catch (JobException e) {
            hold(bucket, partition, walk, e.getMessage());
        } catch (RequestException e) {
            hold(bucket, partition, walk, e.getMessage());
            throw e;
        } catch (RefusedException e) {
            if (!OUTDATED.contains(e.refusal())) {
                hold(bucket, partition, walk, "the metadata refused a step: " + e.getMessage());
                throw e;
            }
        }
    }

    /** Records why a walk stays where it is. */
    private void hold(Bucket bucket, Partition partition, PlaintextWalk walk, @Nullable String why)
            throws RefusedException, RequestException {
        String problem = problem(bucket, String.valueOf(why));
        if (!problem.equals(walk.problem())) {
            metadata.submit(
                    partition.group(),
                    new PlaintextCommand.AdvancePlaintextWalk(
                            walk.bucket(),
                            walk.key(),
                            walk.sequence(),
                            walk.position(),
                            false,
                            walk.scannedBytes(),
                            problem));
        }
    }

    private String problem(Bucket bucket, String why) {
        hasProblem = true;
        return "bucket " + bucket.qualifiedName() + ": " + why;
    }

    private void encryptPage(Bucket bucket, Partition partition, PlaintextWalk walk)
            throws JobException, RefusedException, RequestException {
        GroupId group = partition.group();
        PartitionRef ref = MetadataService.ref(bucket, partition);
        PlaintextQuery.FindPlaintext query = new PlaintextQuery.FindPlaintext(ref, walk.key(), walk.position());
        FoundPlaintext found = metadata.query(group, query);
        String failure = encrypt(bucket, partition, found.page().runs());
        // Plaintext has got derived seals, which are exposed. A second look spares each of these keys its own walk.
        if (renewalMillis != 0
                && failure.isEmpty()
                && found.page().runs().stream().anyMatch(FoundRun::plaintext)) {
            found = metadata.query(group, query);
            failure = encrypt(bucket, partition, found.page().runs());
        }
        // The group queues the keys that still have plaintext, so the walk can go on.
        for (List<ByteBuffer> rows : batches(found.rows())) {
            metadata.submit(group, new PlaintextCommand.ConfirmEncryption(ref, rows));
        }

        // The walk of a key keeps its problem until it begins again.
        String earlier = !walk.key().isEmpty() && walk.position().hasRemaining() ? walk.problem() : "";
        ByteBuffer next = found.page().next();
        PlaintextWalks advanced = metadata.submit(
                group,
                new PlaintextCommand.AdvancePlaintextWalk(
                        walk.bucket(),
                        walk.key(),
                        walk.sequence(),
                        next,
                        !next.hasRemaining(),
                        walk.scannedBytes() + found.page().scannedBytes(),
                        failure.isEmpty() ? earlier : problem(bucket, failure)));
        if (next.hasRemaining() && share.get().test(walk.bucket().value() + group.value())) {
            advanced.walks().forEach(following -> rounds.then(() -> advance(group, following)));
        }
    }

    /** Returns the reason why some of the runs have stayed as they are; empty if there is none. */
    private String encrypt(Bucket bucket, Partition partition, List<FoundRun> runs)
            throws JobException, RefusedException, RequestException {
        Map<Boolean, List<FoundRun>> byPlace =
                runs.stream().collect(Collectors.partitioningBy(run -> run.stored() instanceof DataRun.InlineRun));
        String inline = encryptInline(
                partition.group(), MetadataService.ref(bucket, partition), byPlace.getOrDefault(true, List.of()));
        String inExtents = encryptExtents(bucket, partition, byPlace.getOrDefault(false, List.of()));
        return inExtents.isEmpty() ? inline : inExtents;
    }

    private String encryptInline(GroupId group, PartitionRef ref, List<FoundRun> runs)
            throws RefusedException, RequestException {
        String failure = "";
        for (List<FoundRun> some : batches(runs)) {
            List<PlaintextCommand.SealedInline> sealed = new ArrayList<>();
            for (FoundRun run : some) {
                try {
                    FoundRun.Exposed exposed = run.exposed();
                    sealed.add(
                            exposed == null
                                    ? RunSealing.ofInline(rewrites.keys, run)
                                    : RunRekeying.ofInline(rewrites.keys, run, exposed));
                } catch (ChunkException e) {
                    failure = "'" + run.key() + "' could not be encrypted: " + e.getMessage();
                }
            }
            metadata.submit(group, new PlaintextCommand.EncryptInline(ref, sealed));
        }
        return failure;
    }

    private String encryptExtents(Bucket bucket, Partition partition, List<FoundRun> runs)
            throws JobException, RefusedException, RequestException {
        RunRewriter.Result result = RunRewriter.Result.NOTHING;
        for (Map.Entry<Optional<StorageClass>, List<FoundRun>> some :
                rewrites.byClass(bucket, runs).entrySet()) {
            // Bytes that wait for their upload to a tier are still under the policy of their bucket.
            String policy = rewrites.policyOf(bucket, some.getKey().filter(wanted -> wanted.tier() == null));
            result = result.and(rewrites.rewriter.encrypt(
                    rewrites.target(bucket, partition, policy, some.getValue()), some.getValue()));
        }
        return result.kept().isEmpty()
                ? result.problem()
                : "'" + result.kept().getFirst().key()
                        + "' is locked, and no open volume tolerates as many failures as its present one";
    }

    private static <T> List<List<T>> batches(List<T> all) {
        return all.stream()
                .gather(Gatherers.windowFixed(PlaintextCommand.MAX_POSITIONS))
                .toList();
    }
}

package io.coffer.metaserver.background;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.job.Job;
import io.coffer.common.job.Resumable;
import io.coffer.common.job.Step;
import io.coffer.common.lifecycle.LifecycleCodec;
import io.coffer.common.lifecycle.LifecycleRules;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketDocumentReply;
import io.coffer.common.metadata.bucket.BucketQuery.GetBucketDocument;
import io.coffer.common.metadata.bucket.BucketQuery.ListBuckets;
import io.coffer.common.metadata.bucket.BucketsReply;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.bucket.Partition;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the lifecycle rules of buckets to the partitions of the groups that this server leads: each once a day, behind the midnight at
 * which days end, and when its bucket's rules change. The next leader of a group continues the scans that were
 * under way from their cursors, and repeats the finished ones. Two servers that both believe they lead do no harm, because every removal is
 * conditional. Used by one thread.
 */
final class LifecycleEngine implements Step, Resumable {
    private static final Logger LOG = LoggerFactory.getLogger(LifecycleEngine.class);

    private final Calls calls;
    private final Groups groups;
    private final LifecyclePace pace;
    private final LifecycleTally tally;

    /** Taken in turn, so that a small bucket doesn't wait for a large one. */
    private final Deque<Active> active = new ArrayDeque<>();

    /** Partitions of the last page of buckets, to be scanned. */
    private final Deque<Candidate> candidates = new ArrayDeque<>();

    /** The last scan of partitions that was finished, the latest last. */
    private final Map<PartitionId, Pass> passes = new LinkedHashMap<>();

    /** The scans that an earlier leader left unfinished, until they are continued here. */
    private final Map<PartitionId, Position> inherited = new HashMap<>();

    /** The count of entries looked at when the engine was last idle. */
    private long lookedBefore;

    private String after = "";

    /** Whether every bucket was looked at, and when. */
    private boolean listed;

    private long listedMillis;

    private record Candidate(Bucket bucket, Partition partition) {}

    /** @param day that it began in */
    private record Pass(long revision, long day) {}

    /** One line of a cursor. */
    private record Position(GroupId group, PartitionId partition, Pass pass, String key) {
        String encode() {
            String hex = HexFormat.of().formatHex(key.getBytes(StandardCharsets.UTF_8));
            return partition.value() + " " + pass.revision() + " " + pass.day() + " " + hex + "\n";
        }

        static Position decode(GroupId group, String line) {
            String[] fields = line.split(" ", -1);
            if (fields.length != 4) {
                throw new IllegalArgumentException("not a position of a lifecycle scan: " + line);
            }
            return new Position(
                    group,
                    new PartitionId(Long.parseLong(fields[0])),
                    new Pass(Long.parseLong(fields[1]), Long.parseLong(fields[2])),
                    new String(HexFormat.of().parseHex(fields[3]), StandardCharsets.UTF_8));
        }
    }

    private record Active(Candidate of, LifecycleScan scan, Pass pass, long sinceMillis) {}

    LifecycleEngine(Calls calls, Groups groups, LifecyclePace pace, LifecycleTally tally) {
        this.calls = calls;
        this.groups = groups;
        this.pace = pace;
        this.tally = tally;
    }

    /** A step of one scan, or a look for further ones. */
    @Override
    public Progress run() throws MetadataUnavailableException, RefusedException, InterruptedException {
        if (active.size() < Limits.LIFECYCLE_SCANS) {
            look();
        }
        Active next = active.poll();
        if (next != null) {
            try {
                proceed(next);
            } catch (MetadataUnavailableException | InterruptedException e) {
                // It goes on where it was.
                active.addFirst(next);
                throw e;
            }
        }
        tally.underWay(active.size());
        if (active.isEmpty() && candidates.isEmpty() && listed) {
            listed = false;
            inherited.clear();
            lookedBefore = tally.looked();
            return Progress.DONE;
        }
        return Progress.MORE;
    }

    /** The versions and uploads looked at in this pass. */
    Job.Amount progress() {
        return new Job.Amount(tally.looked() - lookedBefore, 0);
    }

    @Override
    public String cursor(GroupId group) {
        Map<PartitionId, Position> positions = new TreeMap<>(inherited);
        for (Active one : active) {
            Partition partition = one.of().partition();
            positions.put(
                    partition.id(),
                    new Position(
                            partition.group(),
                            partition.id(),
                            one.pass(),
                            one.scan().completeKey()));
        }
        return positions.values().stream()
                .filter(position ->
                        position.group().equals(group) && !position.key().isEmpty())
                .map(Position::encode)
                .collect(Collectors.joining());
    }

    @Override
    public void resume(GroupId group, String cursor) {
        cursor.lines().map(line -> Position.decode(group, line)).forEach(left -> inherited.put(left.partition(), left));
        // The buckets of the group may be on pages that were listed before it was led from here.
        after = "";
        listed = false;
    }

    private void look() throws MetadataUnavailableException, RefusedException, InterruptedException {
        Candidate candidate = candidates.peek();
        if (candidate != null) {
            begin(candidate);
            candidates.remove();
        } else if (!listed
                || Math.abs(calls.now() - listedMillis) >= pace.look().toMillis()) {
            list();
        }
    }

    private void list() throws MetadataUnavailableException, RefusedException, InterruptedException {
        BucketsReply page = calls.ask(GroupId.SYSTEM, new ListBuckets(null, "", after, "", Limits.BUCKETS_PER_STEP));
        for (Bucket bucket : page.buckets()) {
            long revision = bucket.settings().revisionOf(DocumentKind.LIFECYCLE);
            if (revision == 0 || bucket.state() != Bucket.State.ACTIVE) {
                continue;
            }
            Pass pass = new Pass(revision, today());
            for (Partition partition : bucket.partitions()) {
                if (groups.leads(partition.group())
                        && !pass.equals(passes.get(partition.id()))
                        && active.stream()
                                .noneMatch(scan -> scan.of().partition().id().equals(partition.id()))) {
                    candidates.add(new Candidate(bucket, partition));
                }
            }
        }
        boolean more = page.truncated() && !page.buckets().isEmpty();
        after = more ? page.buckets().getLast().qualifiedName() : "";
        listed = !more;
        listedMillis = calls.now();
    }

    private long today() {
        return pace.day().of(calls.now());
    }

    private void begin(Candidate candidate)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        long now = calls.now();
        Optional<BucketDocumentReply> document = document(candidate.bucket().id());
        if (document.isEmpty() || !groups.leads(candidate.partition().group())) {
            return;
        }
        Pass pass = new Pass(document.get().revision(), pace.day().of(now));
        LifecycleRules rules;
        try {
            rules = LifecycleCodec.decode(document.get().content());
        } catch (IllegalArgumentException e) {
            LOG.error(
                    "the lifecycle rules of bucket {} can't be read, and aren't applied",
                    candidate.bucket().qualifiedName(),
                    e);
            remember(candidate.partition().id(), pass);
            return;
        }
        Position left = inherited.remove(candidate.partition().id());
        String afterKey = "";
        if (left != null && left.pass().revision() == pass.revision()) {
            // It keeps the day on which it began, so a scan that began yesterday is followed by a whole one.
            pass = left.pass();
            afterKey = left.key();
        }
        LifecycleScan scan =
                new LifecycleScan(calls, candidate.bucket(), candidate.partition(), rules, pace.day(), tally, afterKey);
        active.add(new Active(candidate, scan, pass, now));
    }

    private Optional<BucketDocumentReply> document(BucketId bucket)
            throws MetadataUnavailableException, InterruptedException {
        try {
            return Optional.of(calls.ask(GroupId.SYSTEM, new GetBucketDocument(bucket, DocumentKind.LIFECYCLE)));
        } catch (RefusedException e) {
            return Optional.empty();
        }
    }

    private void proceed(Active current) throws MetadataUnavailableException, InterruptedException {
        if (!groups.leads(current.of().partition().group()) || isOutdated(current)) {
            return;
        }
        try {
            if (current.scan().step() == Progress.MORE) {
                active.addLast(current);
            } else {
                finish(current);
            }
        } catch (RefusedException e) {
            // The partition is somewhere else, or gone with its bucket: the next look sees it as it is.
            LOG.debug(
                    "bucket {} isn't scanned to its end: {}",
                    current.of().bucket().qualifiedName(),
                    e.getMessage());
        }
    }

    /** Whether its rules have changed. They are read before every step, because the job may have been paused with removals left. */
    private boolean isOutdated(Active current) throws MetadataUnavailableException, InterruptedException {
        return document(current.of().bucket().id())
                .filter(document -> document.revision() == current.pass().revision())
                .isEmpty();
    }

    private void finish(Active done) {
        tally.scanned(Math.max(0, calls.now() - done.sinceMillis()));
        remember(done.of().partition().id(), done.pass());
    }

    private void remember(PartitionId partition, Pass pass) {
        passes.remove(partition);
        passes.put(partition, pass);
        if (passes.size() > Limits.LIFECYCLE_PASSES) {
            // One that is scanned again the same day finds nothing to do.
            passes.remove(passes.keySet().iterator().next());
        }
    }
}

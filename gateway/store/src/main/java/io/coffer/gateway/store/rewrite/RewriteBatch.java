package io.coffer.gateway.store.rewrite;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.job.JobException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.Packing;
import io.coffer.common.metadata.rewrite.FoundRun;
import io.coffer.common.metadata.rewrite.RewriteCommand;
import io.coffer.common.metadata.rewrite.RunReplacement;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.rewrite.RunRewriter.Result;
import io.coffer.gateway.store.rewrite.RunRewriter.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the tasks of one call of {@link RunRewriter}, a few at a time, commits their moves and collects their result. Tasks are added by one thread. */
final class RewriteBatch {
    private static final Logger LOG = LoggerFactory.getLogger(RewriteBatch.class);

    /** Enough to overlap the syncs and round trips, and few beside the requests of clients. */
    static final int AT_A_TIME = 4;

    private final MetadataService metadata;
    private final Executor workers;
    private final Target target;
    private final Queue<Task> tasks = new ConcurrentLinkedQueue<>();
    private final Set<String> failed = new ConcurrentSkipListSet<>();
    private final List<FoundRun> kept = new ArrayList<>();
    private final LongAdder bytes = new LongAdder();
    private volatile String problem = "";
    private volatile @Nullable Exception failure;

    @FunctionalInterface
    interface Task {
        void run() throws JobException, RefusedException, RequestException;
    }

    RewriteBatch(MetadataService metadata, Executor workers, Target target) {
        this.metadata = metadata;
        this.workers = workers;
        this.target = target;
    }

    Target target() {
        return target;
    }

    void add(Task task) {
        tasks.add(task);
    }

    /** Notes a locked run that stays where it is. */
    void keep(FoundRun run) {
        kept.add(run);
    }

    Result run() throws JobException, RefusedException, RequestException {
        return run(AT_A_TIME);
    }

    Result run(int atATime) throws JobException, RefusedException, RequestException {
        try {
            CompletableFuture.allOf(Stream.generate(() -> CompletableFuture.runAsync(this::work, workers))
                            .limit(atATime)
                            .toArray(CompletableFuture[]::new))
                    .join();
        } catch (RejectedExecutionException e) {
            throw new JobException("the gateway is stopping");
        }
        return switch (failure) {
            case JobException e -> throw e;
            case RefusedException e -> throw e;
            case RequestException e -> throw e;
            case null, default -> new Result(bytes.sum(), failed, problem, kept);
        };
    }

    private void work() {
        for (Task task = tasks.poll(); task != null && failure == null; task = tasks.poll()) {
            try {
                task.run();
                if (Thread.currentThread().isInterrupted()) {
                    throw new JobException("the gateway is stopping");
                }
            } catch (JobException | RefusedException | RequestException e) {
                failure = e;
            }
        }
    }

    ExtentSlice successor(RunSource source, ExtentId id, VolumeId volume, @Nullable Packing packing) {
        return new ExtentSlice(
                id,
                volume,
                target.partition().group(),
                source.length(),
                0,
                source.length(),
                Seal.NONE,
                null,
                0,
                packing);
    }

    /** The first command takes the new extent, and the other runs follow once that has succeeded. */
    boolean commit(List<RunReplacement> replacements) throws RefusedException, RequestException {
        return submit(replacements, 0, true) > 0;
    }

    void finish(boolean taken, long length, List<RunReplacement> replacements)
            throws RefusedException, RequestException {
        bytes.add(taken ? length : 0);
        follow(replacements.subList(
                Math.min(replacements.size(), RewriteCommand.ReplaceRuns.MAX_REPLACEMENTS), replacements.size()));
    }

    void follow(List<RunReplacement> replacements) throws RefusedException, RequestException {
        for (int first = 0; first < replacements.size(); first += RewriteCommand.ReplaceRuns.MAX_REPLACEMENTS) {
            submit(replacements, first, false);
        }
    }

    private long submit(List<RunReplacement> all, int first, boolean isNew) throws RefusedException, RequestException {
        List<RunReplacement> some =
                all.subList(first, Math.min(all.size(), first + RewriteCommand.ReplaceRuns.MAX_REPLACEMENTS));
        return metadata.submit(target.partition().group(), new RewriteCommand.ReplaceRuns(target.ref(), isNew, some))
                .count();
    }

    void fail(RunSource source, ChunkException e) {
        fail(source, "could not be copied: " + e.getMessage());
        LOG.debug("bucket {}: {}", target.bucket().qualifiedName(), problem);
    }

    /** Notes a failure that must not hold up other keys. */
    void fail(RunSource source, String why) {
        source.runs().forEach(run -> failed.add(run.key()));
        problem = "'" + source.runs().getFirst().key() + "' " + why;
    }
}

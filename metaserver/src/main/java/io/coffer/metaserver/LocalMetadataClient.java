package io.coffer.metaserver;

import io.coffer.common.id.GroupId;
import io.coffer.common.id.RequestId;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.object.SnapshotQuery;
import io.coffer.common.trace.Work;
import io.coffer.metaserver.consensus.ConsensusGroup;
import io.coffer.metaserver.rules.CommandBounds;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the groups of this process directly. If the group has one member or the leader's lease is valid, a query that memory can
 * answer completes on the caller's thread before the call returns. Thread-safe.
 */
final class LocalMetadataClient implements MetadataClient {
    private static final Logger LOG = LoggerFactory.getLogger(LocalMetadataClient.class);

    private final GroupMembers members;
    private final MetadataSpace space;
    private final VersionGate versions;
    private final Executor queries;
    private final Changes changes;

    /** @param queries runs the queries that must wait for a disk or a leadership check */
    LocalMetadataClient(
            GroupMembers members, MetadataSpace space, VersionGate versions, Executor queries, Changes changes) {
        this.changes = changes;
        this.members = members;
        this.space = space;
        this.versions = versions;
        this.queries = queries;
    }

    @Override
    public <R extends Reply> CompletableFuture<R> submit(GroupId group, RequestId request, Command<R> command) {
        GroupMembers.Member member = members.get(group);
        if (member == null) {
            return absent(group);
        }
        try {
            CommandBounds.check(command);
            // Only a leader can check. A server that is about to become one would commit the command unchecked.
            member.group().requireLeadership();
            versions.requireAllowed(member.group(), command);
            space.requireRoomFor(command, member.group()::answer);
        } catch (RefusedException | MetadataUnavailableException e) {
            return CompletableFuture.failedFuture(e);
        }
        member.group().countRequest();
        return members.submit(member, request, command);
    }

    @Override
    public <R extends Reply> CompletableFuture<R> query(GroupId group, Query<R> query) {
        GroupMembers.Member member = members.get(group);
        if (member == null) {
            return absent(group);
        }
        ConsensusGroup asked = member.group();
        CompletableFuture<Void> readable =
                query instanceof SnapshotQuery<?> held ? readable(member, held) : asked.readable();
        if (readable.isDone() && !readable.isCompletedExceptionally()) {
            Optional<CompletableFuture<R>> known = fromMemory(asked, query);
            if (known.isPresent()) {
                return known.get();
            }
        }
        Work work = Work.current();
        CompletableFuture<R> reply = new CompletableFuture<>();
        readable.whenComplete((done, failure) -> {
            try {
                queries.execute(() -> answer(asked, query, work, failure, reply));
            } catch (RejectedExecutionException e) {
                reply.completeExceptionally(
                        MetadataUnavailableException.overloaded("too many queries wait, or the metaserver is closing"));
            }
        });
        return reply;
    }

    /** Only taking a snapshot involves the leader. A snapshot keeps overwritten rows on the disk, so a full disk ends its use. */
    private CompletableFuture<Void> readable(GroupMembers.Member member, SnapshotQuery<?> query) {
        ConsensusGroup group = member.group();
        if (!(query instanceof SnapshotQuery.ReleaseSnapshot) && space.isTight()) {
            return CompletableFuture.failedFuture(
                    new RefusedException(Refusal.NO_SPACE, "the disk of the metadata is nearly full"));
        }
        if (query instanceof SnapshotQuery.ReadSnapshot) {
            member.snapshotPages().increment();
        }
        if (!(query instanceof SnapshotQuery.TakeSnapshot)) {
            return CompletableFuture.completedFuture(null);
        }
        return query.snapshot().follower() != null && group.leads()
                ? CompletableFuture.failedFuture(new RefusedException(Refusal.STALE_EPOCH, "this member is the leader"))
                : group.readable();
    }

    private static <R extends Reply> Optional<CompletableFuture<R>> fromMemory(ConsensusGroup group, Query<R> query) {
        try {
            return group.fromMemory(query).map(CompletableFuture::completedFuture);
        } catch (RefusedException e) {
            return Optional.of(CompletableFuture.failedFuture(e));
        } catch (RuntimeException e) {
            // The caller falls back to the executor, which reports the error.
            return Optional.empty();
        }
    }

    @Override
    public boolean isSingleNode() {
        return true;
    }

    @Override
    public Changes changes() {
        return changes;
    }

    @Override
    public long birthMillis(long nowMillis) {
        return Math.max(nowMillis, members.timeMillis());
    }

    private static <R> CompletableFuture<R> absent(GroupId group) {
        return CompletableFuture.failedFuture(
                MetadataUnavailableException.notHere("group " + group.value() + " is not on this server"));
    }

    /** @param failure the failure of the leadership check; null if it succeeded */
    private static <R extends Reply> void answer(
            ConsensusGroup group, Query<R> query, Work work, @Nullable Throwable failure, CompletableFuture<R> reply) {
        if (failure != null) {
            reply.completeExceptionally(failure instanceof RefusedException ? failure : unavailable(failure));
            return;
        }
        try (Work.Scope scope = work.enter()) {
            reply.complete(group.answer(query));
        } catch (RefusedException | MetadataUnavailableException e) {
            reply.completeExceptionally(e);
        } catch (RuntimeException e) {
            LOG.error(
                    "group {} could not answer {}",
                    group.id().value(),
                    query.getClass().getSimpleName(),
                    e);
            reply.completeExceptionally(
                    new MetadataUnavailableException("group " + group.id().value() + " could not answer", e));
        }
    }

    private static MetadataUnavailableException unavailable(Throwable failure) {
        Throwable why =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        return why instanceof MetadataUnavailableException known
                ? known
                : new MetadataUnavailableException("no leadership check", why);
    }
}

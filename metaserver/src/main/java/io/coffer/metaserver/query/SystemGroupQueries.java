package io.coffer.metaserver.query;

import io.coffer.common.cluster.ClusterMapDelta;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.quota.QuotaQuery;
import io.coffer.common.metadata.rate.RateQuery;
import io.coffer.common.metadata.recovery.WindowQuery;
import io.coffer.common.metadata.rewrite.ListConversions;
import io.coffer.common.metadata.split.GetSplitStatus;
import io.coffer.common.metadata.usage.UsageQuery;
import io.coffer.metaserver.state.account.AccountQueries;
import io.coffer.metaserver.state.bucket.BucketQueries;
import io.coffer.metaserver.state.bucket.ConversionRules;
import io.coffer.metaserver.state.bucket.QuotaRules;
import io.coffer.metaserver.state.bucket.WindowRules;
import io.coffer.metaserver.state.cluster.ClusterQueries;
import io.coffer.metaserver.state.cluster.CommittedMap;
import io.coffer.metaserver.state.cluster.MapChanges;
import io.coffer.metaserver.state.identity.IdentityQueries;
import io.coffer.metaserver.state.rate.RateRules;
import io.coffer.metaserver.state.split.LayoutRules;
import io.coffer.metaserver.state.usage.UsageQueries;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.GroupStore;
import io.coffer.metaserver.store.NotInMemoryException;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Snapshot;
import io.coffer.metaserver.store.Transaction;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Answers from the system group. Every request of a client needs its access key and its bucket, so replies about those are
 * remembered until a commit touches accounts, keys or buckets.
 */
public final class SystemGroupQueries implements GroupQueries {
    private static final Family[] REMEMBERED = {Family.ACCOUNTS, Family.ACCESS_KEYS, Family.BUCKETS};

    private final ReplyMemory memory = new ReplyMemory();

    private final MapListener listener;
    private final CommittedMap map = new CommittedMap();
    private final ClusterQueries cluster;

    // The applier's.
    private @Nullable ClusterMapDelta committing;

    public SystemGroupQueries(MapListener listener) {
        this(listener, NodeVersions.NONE);
    }

    /** @param nodes which versions of the cluster they know */
    public SystemGroupQueries(MapListener listener, NodeVersions nodes) {
        this.listener = listener;
        cluster = new ClusterQueries(nodes::current, map);
    }

    /** The map that follows the commits of this group, which its rules share. */
    public CommittedMap map() {
        return map;
    }

    @Override
    public void opened(GroupStore store) {
        listener.opened(MapChanges.revision(store.begin()));
    }

    @Override
    public void changing(Transaction changes) {
        if (changes.touches(REMEMBERED)) {
            memory.startChange();
        }
        committing = map.committing(changes);
    }

    @Override
    public void committed() {
        ClusterMapDelta delta = committing;
        if (delta != null) {
            map.committed();
            listener.changed(delta);
        }
    }

    @Override
    public void changed() {
        memory.endChange();
    }

    @Override
    public Reply answer(GroupStore store, Query<?> query) throws RefusedException {
        return answer(query, store::snapshot);
    }

    @Override
    public Optional<Reply> answerFromMemory(GroupStore store, Query<?> query) throws RefusedException {
        // The map or the usage of a large cluster would keep the caller busy.
        if (query instanceof ClusterQuery.GetClusterMap || query instanceof UsageQuery) {
            return Optional.empty();
        }
        try {
            return Optional.of(answer(query, store::memory));
        } catch (NotInMemoryException e) {
            return Optional.empty();
        }
    }

    private Reply answer(Query<?> query, Supplier<Snapshot> rows) throws RefusedException {
        boolean remembered = isRemembered(query);
        long revision = memory.revision();
        Reply known = remembered ? memory.get(query, revision) : null;
        if (known != null) {
            return known;
        }
        try (Snapshot snapshot = rows.get()) {
            Reply reply = answer(snapshot, query);
            if (remembered) {
                memory.put(query, reply, revision);
            }
            return reply;
        }
    }

    private static boolean isRemembered(Query<?> query) {
        return query instanceof BucketQuery.GetBucket || query instanceof AccountQuery.GetAccessKey;
    }

    private Reply answer(Reader reader, Query<?> query) throws RefusedException {
        return switch (query) {
            case BucketQuery<?> q -> BucketQueries.answer(reader, q);
            case ListConversions q -> ConversionRules.list(reader, q);
            case GetSplitStatus(GroupId child) -> LayoutRules.status(reader, child);
            case RateQuery q -> RateRules.answer(reader, q);
            case WindowQuery q -> WindowRules.answer(reader, q);
            case QuotaQuery q -> QuotaRules.answer(reader, q);
            case UsageQuery<?> q -> UsageQueries.answer(reader, q);
            case AccountQuery<?> q -> AccountQueries.answer(reader, q);
            case IdentityQuery<?> q -> IdentityQueries.answer(reader, q);
            case ClusterQuery<?> q -> cluster.answer(reader, q);
            default -> throw new RefusedException(Refusal.INVALID_ARGUMENT, "not a query of the system group");
        };
    }
}

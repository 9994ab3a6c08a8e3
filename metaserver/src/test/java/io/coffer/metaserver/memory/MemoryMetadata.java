package io.coffer.metaserver.memory;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.RequestId;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.SystemGroupCommand;
import io.coffer.common.metadata.SystemGroupQuery;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.DocumentReply;
import io.coffer.common.metadata.cluster.RaiseGroupVersion;
import io.coffer.common.time.ManualTime;
import io.coffer.common.time.WallClock;
import io.coffer.metaserver.query.NodeVersions;
import io.coffer.metaserver.state.bucket.BucketRows;
import io.coffer.metaserver.state.bucket.StoredPartition;
import io.coffer.metaserver.state.cluster.ClusterRows;
import io.coffer.metaserver.store.GroupStore;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The metadata groups of a cluster in memory, with the metaserver's own rules, queries and rows. There is no Raft and no leader, so a call is
 * answered before it returns, and a leader's checks for free space and the cluster's version are not made. A group exists from its first use.
 *
 * <p>The code under test gets this as its {@link MetadataClient}; its calls are recorded and go through an {@link Interceptor}. The test itself
 * uses {@link #given}, {@link #execute} and {@link #ask}, which do neither. Thread-safe.
 */
public final class MemoryMetadata implements MetadataClient, AutoCloseable {
    private final WallClock clock;
    private final Map<GroupId, MemoryGroup> groups = new HashMap<>();
    private final List<MetadataCall> calls = new ArrayList<>();
    private final ManualTime heartbeatTime = new ManualTime(0);
    private final NodeVersions nodes = new NodeVersions(heartbeatTime, null);

    /** Makes the ids of the test's own requests. Its seed is one that no test gives to the code under test. */
    private final SplittableRandom random = new SplittableRandom(Long.MIN_VALUE);

    private volatile Interceptor interceptor = Interceptor.NONE;
    private volatile boolean ofOneProcess;

    /** The version to which each group is raised; 0 for none. */
    private int raisedTo;

    private boolean closed;

    public MemoryMetadata(WallClock clock) {
        this.clock = clock;
    }

    // Called by the code under test

    @Override
    public <R extends Reply> CompletableFuture<R> submit(GroupId group, RequestId request, Command<R> command) {
        return call(new MetadataCall(group, request, command), Interceptor.NONE);
    }

    @Override
    public <R extends Reply> CompletableFuture<R> query(GroupId group, Query<R> query) {
        return call(new MetadataCall(group, null, query), Interceptor.NONE);
    }

    @Override
    public synchronized long birthMillis(long nowMillis) {
        return groups.values().stream()
                .mapToLong(group -> group.machine().timeMillis())
                .reduce(nowMillis, Math::max);
    }

    @Override
    public boolean isSingleNode() {
        return ofOneProcess;
    }

    /** Another client of the same groups, whose calls first go through an interceptor of its own. */
    public MetadataClient through(Interceptor own) {
        return new MetadataClient() {
            @Override
            public <R extends Reply> CompletableFuture<R> submit(GroupId group, RequestId request, Command<R> command) {
                return call(new MetadataCall(group, request, command), own);
            }

            @Override
            public <R extends Reply> CompletableFuture<R> query(GroupId group, Query<R> query) {
                return call(new MetadataCall(group, null, query), own);
            }
        };
    }

    @SuppressWarnings("unchecked") // the type parameter of a command or query is the type of its reply
    private <R extends Reply> CompletableFuture<R> call(MetadataCall call, Interceptor first) {
        synchronized (this) {
            calls.add(call);
        }
        return (CompletableFuture<R>) first.andThen(interceptor).intercept(call, () -> carryOut(call));
    }

    private synchronized CompletableFuture<Reply> carryOut(MetadataCall call) {
        if (closed) {
            return CompletableFuture.failedFuture(new MetadataUnavailableException("the test has ended", null));
        }
        try {
            MemoryGroup group = group(call.group());
            return CompletableFuture.completedFuture(
                    call.message() instanceof Command<?> command
                            ? group.apply(clock.millis(), call.request(), command)
                            : group.machine().answer((Query<?>) call.message()));
        } catch (RefusedException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    // Watching and disturbing those calls

    /** Replaces the interceptor of all calls from now on. */
    public void intercept(Interceptor next) {
        interceptor = next;
    }

    /** All calls so far in their order, including those that failed. */
    public synchronized List<MetadataCall> calls() {
        return List.copyOf(calls);
    }

    /** The commands or queries of one type among {@link #calls()}. */
    public <T> List<T> calls(Class<T> type) {
        return calls().stream()
                .map(MetadataCall::message)
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    public List<Object> commands() {
        return List.copyOf(calls(Command.class));
    }

    public synchronized void forgetCalls() {
        calls.clear();
    }

    // Changing the state

    /** Raises all groups to the newest cluster version, and each later group at its first use. Otherwise groups begin at the first version. */
    public MemoryMetadata upgraded() {
        return upgradedTo(KnownVersions.OWN.newest());
    }

    public synchronized MemoryMetadata upgradedTo(int version) {
        raisedTo = version;
        groups.keySet().forEach(this::raise);
        return this;
    }

    private void raise(GroupId id) {
        execute(id, id.isSystem() ? new ClusterCommand.RaiseClusterVersion(raisedTo) : new RaiseGroupVersion(raisedTo));
    }

    public Given given() {
        return new Given(this);
    }

    /** Applies a command that may be refused. */
    public synchronized <R extends Reply> R attempt(GroupId group, Command<R> command) throws RefusedException {
        long now = clock.millis();
        return group(group).apply(now, RequestId.create(birthMillis(now), random), command);
    }

    /** Applies a command. A refusal fails the test. */
    public <R extends Reply> R execute(GroupId group, Command<R> command) {
        try {
            return attempt(group, command);
        } catch (RefusedException e) {
            throw new AssertionError(command + " was refused", e);
        }
    }

    public <R extends Reply> R execute(SystemGroupCommand<R> command) {
        return execute(GroupId.SYSTEM, command);
    }

    /** Splits its groups as a leader does. */
    public MemorySplits splits() {
        return new MemorySplits(this);
    }

    /** Makes the child of a paused group from its rows, unless it exists. */
    public synchronized void openFork(GroupId parent, GroupId child) {
        MemoryGroup paused = group(parent);
        groups.computeIfAbsent(child, paused::fork);
    }

    /** Reads the rows of a group. */
    public synchronized <T> T read(GroupId group, Function<GroupStore, T> reader) {
        return reader.apply(group(group).rows());
    }

    /** Begins another term in a group. */
    public synchronized void changeLeader(GroupId group) {
        group(group).changeLeader();
    }

    /** Empties a group, as the loss of all its members does. */
    public synchronized void lose(GroupId group) {
        group(group).close();
        groups.remove(group);
    }

    /** A node's heartbeat has told which versions of the cluster it knows. */
    public void heard(NodeId node, KnownVersions versions) {
        nodes.heard(node, versions);
    }

    public void forgetHeartbeats() {
        heartbeatTime.advance(Duration.ofDays(1));
    }

    public void setOfOneProcess(boolean is) {
        ofOneProcess = is;
    }

    synchronized void edit(GroupId group, Consumer<Transaction> change) {
        group(group).edit(change);
    }

    // Reading the state

    /** Answers a query that may be refused. */
    public synchronized <R extends Reply> R attempt(GroupId group, Query<R> query) throws RefusedException {
        return group(group).machine().answer(query);
    }

    /** Answers a query. A refusal fails the test. */
    public synchronized <R extends Reply> R ask(GroupId group, Query<R> query) {
        try {
            return attempt(group, query);
        } catch (RefusedException e) {
            throw new AssertionError(query + " was refused", e);
        }
    }

    public <R extends Reply> R ask(SystemGroupQuery<R> query) {
        return ask(GroupId.SYSTEM, query);
    }

    public ClusterMap map() {
        return ask(new ClusterQuery.GetClusterMap()).map();
    }

    public List<Account> accounts() {
        return ask(new AccountQuery.ListAccounts()).accounts();
    }

    public Bucket bucket(String name) {
        return ask(new BucketQuery.GetBucket(name)).bucket();
    }

    public synchronized Optional<DocumentReply> document(String name) {
        return Optional.ofNullable(group(GroupId.SYSTEM).row(ClusterRows.DOCUMENTS, ClusterRows.document(name)));
    }

    /** The partition's row in its group; empty if it was never opened. */
    public synchronized Optional<StoredPartition> partition(Partition partition) {
        return Optional.ofNullable(group(partition.group()).row(BucketRows.PARTITIONS, Keys.partition(partition.id())));
    }

    /** The version of the cluster that a group has reached. */
    public synchronized int version(GroupId group) {
        return group(group).machine().version();
    }

    private MemoryGroup group(GroupId id) {
        if (closed) {
            throw new IllegalStateException("the metadata are closed");
        }
        if (!groups.containsKey(id)) {
            groups.put(id, new MemoryGroup(id, nodes));
            if (raisedTo > 0) {
                raise(id);
            }
        }
        return groups.get(id);
    }

    @Override
    public synchronized void close() {
        closed = true;
        groups.values().forEach(MemoryGroup::close);
        groups.clear();
    }
}

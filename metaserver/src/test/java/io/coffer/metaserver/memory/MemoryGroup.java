package io.coffer.metaserver.memory;

import io.coffer.common.id.GroupId;
import io.coffer.common.id.RequestId;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.metaserver.command.CommandBatch;
import io.coffer.metaserver.command.CommandBatchCodec;
import io.coffer.metaserver.command.Outcome;
import io.coffer.metaserver.command.TestBatches;
import io.coffer.metaserver.machine.GroupMachine;
import io.coffer.metaserver.query.BucketGroupQueries;
import io.coffer.metaserver.query.GroupQueries;
import io.coffer.metaserver.query.MapListener;
import io.coffer.metaserver.query.NodeVersions;
import io.coffer.metaserver.query.SystemGroupQueries;
import io.coffer.metaserver.rules.CommandBounds;
import io.coffer.metaserver.store.GroupKind;
import io.coffer.metaserver.store.GroupStore;
import io.coffer.metaserver.store.MemoryGroupStore;
import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Transaction;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One group without Raft: each command is a log entry of its own, which goes through the log's codec. Not thread-safe. */
final class MemoryGroup implements AutoCloseable {
    private final MemoryGroupStore store;
    private final GroupQueries queries;
    private final GroupMachine machine;
    private long term = 1;
    private long index;
    private long lastEntryMillis;

    MemoryGroup(GroupId id, NodeVersions nodes) {
        this(id, nodes, new MemoryGroupStore(id.isSystem() ? GroupKind.SYSTEM : GroupKind.BUCKET));
    }

    private MemoryGroup(GroupId id, NodeVersions nodes, MemoryGroupStore store) {
        this.store = store;
        queries = id.isSystem() ? new SystemGroupQueries(MapListener.NONE, nodes) : new BucketGroupQueries();
        machine = queries instanceof SystemGroupQueries system
                ? new GroupMachine(store.rows(), system)
                : GroupMachine.ofBuckets(id, store.rows(), queries);
    }

    /** The child of this paused group. */
    MemoryGroup fork(GroupId child) {
        MemoryGroup forked = new MemoryGroup(child, NodeVersions.NONE, store.copy());
        forked.term = GroupMachine.FORKED.term() + 1;
        forked.index = GroupMachine.FORKED.index() + 1;
        return forked;
    }

    GroupStore rows() {
        return store.rows();
    }

    GroupMachine machine() {
        return machine;
    }

    @SuppressWarnings("unchecked") // a command's type parameter is the type of its reply
    <R extends Reply> R apply(long nowMillis, RequestId request, Command<R> command) throws RefusedException {
        CommandBounds.check(command);
        long elapsedMillis = index == 0 ? 0 : Math.max(0, nowMillis - lastEntryMillis);
        lastEntryMillis = nowMillis;
        CommandBatch batch = TestBatches.of(
                nowMillis * 1000, elapsedMillis * 1000, List.of(new CommandBatch.Envelope(request, command)));
        CommandBatch logged = CommandBatchCodec.decode(TestBatches.encode(batch));
        return switch (machine.applyBatch(term, index++, logged).getFirst()) {
            case Outcome.Applied applied -> (R) applied.reply();
            case Outcome.Refused refused -> throw refused.why();
        };
    }

    void changeLeader() {
        term++;
    }

    /** Changes rows without a command. The queries are told, because they remember answers. */
    void edit(Consumer<Transaction> change) {
        Transaction tx = store.rows().begin();
        change.accept(tx);
        queries.changing(tx);
        store.rows().commit(tx, machine.applied());
        queries.changed();
        queries.committed();
    }

    <V> @Nullable V row(Table<V> table, byte[] key) {
        return store.rows().begin().get(table, key);
    }

    @Override
    public void close() {
        queries.closing();
        store.close();
    }
}

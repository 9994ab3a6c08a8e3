package io.coffer.metaserver;

import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.time.Ticker;
import io.coffer.metaserver.command.ChangesHash;
import io.coffer.metaserver.command.CommandBatch;
import io.coffer.metaserver.command.CommandBatchCodec;
import io.coffer.metaserver.command.Difference;
import io.coffer.metaserver.command.Failures;
import io.coffer.metaserver.command.Outcome;
import io.coffer.metaserver.consensus.LogPosition;
import io.coffer.metaserver.consensus.ReplicatedState;
import io.coffer.metaserver.consensus.StateCheck;
import io.coffer.metaserver.machine.GroupMachine;
import io.coffer.metaserver.query.MapListener;
import io.coffer.metaserver.query.NodeVersions;
import io.coffer.metaserver.store.AppliedIndex;
import io.coffer.metaserver.store.StoreException;
import io.coffer.metaserver.store.StoreFiles;
import io.coffer.metaserver.store.StoreResources;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** A group's machine, as its log drives it. */
final class MachineState implements ReplicatedState {
    private static final StateCheck CHECK = new StateCheck() {
        @Override
        public void verifyFile(String path) throws IOException {
            StoreFiles.verifyFile(path);
        }

        @Override
        public void verifyStructure(String directory) throws IOException {
            StoreFiles.verifyStructure(directory);
        }
    };

    private final GroupMachine machine;
    private final Changes announced;

    private MachineState(GroupMachine machine, Changes announced) {
        this.announced = announced;
        this.machine = machine;
    }

    static MachineState open(
            GroupId group,
            String directory,
            StoreResources resources,
            MapListener map,
            NodeVersions nodes,
            Changes announced)
            throws IOException {
        try {
            return new MachineState(GroupMachine.open(group, directory, resources, map, nodes), announced);
        } catch (StoreException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Opens copies of states, whose changes concern no running server. */
    static ReplicatedState.Opener ofCopies(StoreResources resources) {
        return (group, path) ->
                open(group, path, resources, MapListener.NONE, NodeVersions.NONE, new Changes(Ticker.SYSTEM));
    }

    @Override
    public LogPosition applied() {
        AppliedIndex applied = machine.applied();
        return new LogPosition(applied.term(), applied.index());
    }

    @Override
    public List<Outcome> apply(LogPosition at, ByteBuffer batch) throws IOException {
        try {
            CommandBatch commands = CommandBatchCodec.decode(batch);
            List<Outcome> outcomes = machine.applyBatch(at.term(), at.index(), commands);
            for (CommandBatch.Envelope envelope : commands.envelopes()) {
                Changes.Kind kind = ChangeKinds.of(envelope.command());
                if (kind != null) {
                    announced.of(kind).note();
                }
            }
            return outcomes;
        } catch (StoreException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public void leadershipGained() {
        announced.of(Changes.Kind.SETTINGS).note();
    }

    @Override
    public void skip(LogPosition at) throws IOException {
        try {
            machine.skip(at.term(), at.index());
        } catch (StoreException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public int version() {
        return machine.version();
    }

    @Override
    public Failures failures() {
        return machine.failures();
    }

    @Override
    public ChangesHash changes() {
        return machine.changes();
    }

    @Override
    public Optional<Difference> difference() {
        return machine.difference();
    }

    @Override
    public Optional<GroupId> forking() {
        return machine.forking();
    }

    @Override
    public long timeMillis() {
        return machine.timeMillis();
    }

    @Override
    public <R extends Reply> R answer(Query<R> query) throws RefusedException {
        return machine.answer(query);
    }

    @Override
    public <R extends Reply> Optional<R> answerFromMemory(Query<R> query) throws RefusedException {
        return machine.answerFromMemory(query);
    }

    @Override
    public long bytes() {
        return machine.bytes();
    }

    @Override
    public long unflushedBytes() throws IOException {
        try {
            return machine.unflushedBytes();
        } catch (StoreException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public void checkpoint(String directory) throws IOException {
        try {
            machine.checkpoint(directory);
        } catch (StoreException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public void purgeDeleted() throws IOException {
        try {
            machine.purgeDeleted();
        } catch (StoreException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public void cancelPurge() {
        machine.cancelPurge();
    }

    @Override
    public List<String> files() throws IOException {
        try {
            return machine.files();
        } catch (StoreException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public void verifyStructure() throws IOException {
        try {
            machine.verifyManifest();
        } catch (StoreException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public StateCheck check() {
        return CHECK;
    }

    @Override
    public void close() throws IOException {
        try {
            machine.close();
        } catch (StoreException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}

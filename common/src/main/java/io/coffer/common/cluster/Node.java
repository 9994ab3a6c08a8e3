package io.coffer.common.cluster;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.NodeId;
import io.coffer.proto.metadata.ValueMessages;

/**
 * A process of the cluster.
 *
 * @param name what people call it; unique in the cluster; empty in a cluster of one process
 * @param location failure-domain path {@code site/rack/host}
 * @param address {@code host:port} at which it serves: chunks for a dataserver, metadata for a metaserver, S3 for a gateway; empty
 *     when it shares the process of its callers
 * @param peerAddress {@code host:port} at which the other metaservers' Raft groups reach a metaserver; empty for the others
 * @param state as the leader of the system group last saw it
 * @param draining whether an operator wants it empty: it takes no new volumes, and its members move away
 */
public record Node(
        NodeId id,
        Role role,
        String name,
        String location,
        String address,
        String peerAddress,
        State state,
        boolean draining) {
    /** What a process is. */
    public enum Role {
        DATASERVER,
        METASERVER,
        GATEWAY;

        public ValueMessages.NodeRole toMessage() {
            return switch (this) {
                case DATASERVER -> ValueMessages.NodeRole.DATASERVER;
                case METASERVER -> ValueMessages.NodeRole.METASERVER;
                case GATEWAY -> ValueMessages.NodeRole.GATEWAY;
            };
        }

        public static Role fromMessage(ValueMessages.NodeRole m) {
            return switch (m) {
                case DATASERVER -> Role.DATASERVER;
                case METASERVER -> Role.METASERVER;
                case GATEWAY -> Role.GATEWAY;
                case UNRECOGNIZED -> throw new IllegalArgumentException("unknown role");
            };
        }
    }

    /** Whether it is there. */
    public enum State {
        /** Its heartbeats arrive. */
        UP,
        /** They don't; it may come back at any moment. */
        DOWN,
        /** It has been away for so long that its volumes get other members. */
        LOST;

        public ValueMessages.NodeState toMessage() {
            return switch (this) {
                case UP -> ValueMessages.NodeState.UP;
                case DOWN -> ValueMessages.NodeState.DOWN;
                case LOST -> ValueMessages.NodeState.LOST;
            };
        }

        public static State fromMessage(ValueMessages.NodeState m) {
            return switch (m) {
                case UP -> State.UP;
                case DOWN -> State.DOWN;
                case LOST -> State.LOST;
                case UNRECOGNIZED -> throw new IllegalArgumentException("unknown state of a node");
            };
        }
    }

    /** A dataserver that is up and has no name. */
    public Node(NodeId id, String location, String address) {
        this(id, Role.DATASERVER, "", location, address, "", State.UP, false);
    }

    public Node withState(State other) {
        return new Node(id, role, name, location, address, peerAddress, other, draining);
    }

    public Node withDraining(boolean other) {
        return new Node(id, role, name, location, address, peerAddress, state, other);
    }

    /** What to call it in messages. */
    public String label() {
        return name.isEmpty() ? id.toString() : name;
    }

    public ValueMessages.Node toMessage() {
        return ValueMessages.Node.newBuilder()
                .setId(IdCodec.encode(id))
                .setLocation(location)
                .setAddress(address)
                .setRole(role.toMessage())
                .setName(name)
                .setPeerAddress(peerAddress)
                .setState(state.toMessage())
                .setDraining(draining)
                .build();
    }

    public static Node fromMessage(ValueMessages.Node m) {
        return new Node(
                IdCodec.node(m.getId()),
                Role.fromMessage(m.getRole()),
                m.getName(),
                m.getLocation(),
                m.getAddress(),
                m.getPeerAddress(),
                State.fromMessage(m.getState()),
                m.getDraining());
    }
}

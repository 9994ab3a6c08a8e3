package io.coffer.common.cluster;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.NodeId;
import io.coffer.proto.metadata.ValueMessages;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A server process of the cluster.
 *
 * @param name its display name, unique in the cluster; empty in a single-node deployment
 * @param location the failure-domain path {@code site/rack/host}
 * @param address the {@code host:port} at which it serves chunks, metadata or S3, according to its role; empty if it runs in the process of
 *     its callers
 * @param peerAddress the {@code host:port} of a metaserver's Raft traffic; empty for the other roles
 * @param state its liveness, as last seen by the leader of the system group
 * @param draining whether an operator is emptying it: it gets no new volumes, and its members move away
 * @param maintenanceUntilMillis the end of the time in which it may be down without being declared lost; 0 if it is not in maintenance
 * @param departure whether its host is being replaced or removed
 */
public record Node(
        NodeId id,
        Role role,
        String name,
        String location,
        String address,
        String peerAddress,
        State state,
        boolean draining,
        long maintenanceUntilMillis,
        Departure departure) {
    /** The names that fit into host names, labels of metrics and file names. */
    public static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9.-]{0,62}");

    /**
     * The suffix that is added to the name and the location of a node when its successor takes them over. No
     * configuration can contain it.
     */
    public static final String SUPERSEDED = "~old";

    /** The service that a node provides. */
    public enum Role {
        DATASERVER,
        METASERVER,
        GATEWAY;

        /** The name in lower case, as operators read and write it. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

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

    /** The liveness of a node. */
    public enum State {
        /** Its heartbeats arrive. */
        UP,
        /** Its heartbeats have stopped, but it may return at any moment. */
        DOWN,
        /** It has been away for so long that its members are replaced. */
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

    /** The steps by which a node's host leaves the cluster. */
    public enum Departure {
        STAYING,
        /** It leaves when a new host joins. */
        AWAITING_SUCCESSOR,
        /** It is emptied, and removed when nothing needs its host any more. */
        LEAVING;

        public ValueMessages.Departure toMessage() {
            return switch (this) {
                case STAYING -> ValueMessages.Departure.STAYING;
                case AWAITING_SUCCESSOR -> ValueMessages.Departure.AWAITING_SUCCESSOR;
                case LEAVING -> ValueMessages.Departure.LEAVING;
            };
        }

        public static Departure fromMessage(ValueMessages.Departure m) {
            return switch (m) {
                case STAYING -> Departure.STAYING;
                case AWAITING_SUCCESSOR -> Departure.AWAITING_SUCCESSOR;
                case LEAVING -> Departure.LEAVING;
                case UNRECOGNIZED -> throw new IllegalArgumentException("unknown departure of a node");
            };
        }
    }

    /** A node that stays, and is not in maintenance. */
    public Node(
            NodeId id,
            Role role,
            String name,
            String location,
            String address,
            String peerAddress,
            State state,
            boolean draining) {
        this(id, role, name, location, address, peerAddress, state, draining, 0, Departure.STAYING);
    }

    /** A dataserver that is up and has no name. */
    public Node(NodeId id, String location, String address) {
        this(id, Role.DATASERVER, "", location, address, "", State.UP, false);
    }

    public Node withState(State other) {
        return new Node(
                id, role, name, location, address, peerAddress, other, draining, maintenanceUntilMillis, departure);
    }

    public Node withDraining(boolean other) {
        return new Node(
                id, role, name, location, address, peerAddress, state, other, maintenanceUntilMillis, departure);
    }

    public Node withMaintenanceUntil(long millis) {
        return new Node(id, role, name, location, address, peerAddress, state, draining, millis, departure);
    }

    public Node withDeparture(Departure other) {
        return new Node(id, role, name, location, address, peerAddress, state, draining, maintenanceUntilMillis, other);
    }

    public Node renamed(String newName, String newLocation) {
        return new Node(
                id,
                role,
                newName,
                newLocation,
                address,
                peerAddress,
                state,
                draining,
                maintenanceUntilMillis,
                departure);
    }

    public boolean isDeparting() {
        return departure != Departure.STAYING;
    }

    /** Whether a new node may take its name. */
    public boolean yieldsName() {
        return isDeparting() && state != State.UP;
    }

    public boolean isSuperseded() {
        return isDeparting() && location.contains(SUPERSEDED);
    }

    /**
     * Whether the node is in maintenance. This stays true until the leader of the system group ends the maintenance, so
     * that only one clock decides.
     */
    public boolean isInMaintenance() {
        return maintenanceUntilMillis != 0;
    }

    /** Returns its name for messages, or its id if it has no name. */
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
                .setMaintenanceUntilMillis(maintenanceUntilMillis)
                .setDeparture(departure.toMessage())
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
                m.getDraining(),
                m.getMaintenanceUntilMillis(),
                Departure.fromMessage(m.getDeparture()));
    }
}

package io.coffer.metaserver.background.group;

import io.coffer.common.cluster.GroupMoves;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.NodeCommand.SetGroup;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.consensus.MemberStatus;
import io.coffer.metaserver.consensus.Peer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Works towards the members that the cluster map intends for one metadata group: founds it, takes one member in or out at a time, a new one
 * before an old one goes, carries out its move, and moves the leader to where it should be. Every step follows from the map and the group's
 * log, so any other server can continue the work. Used by one thread at a time.
 */
final class GroupWork {
    private static final Logger LOG = LoggerFactory.getLogger(GroupWork.class);

    private final Calls calls;
    private final GroupHost.All hosts;

    /** Whether the leader should move, as of the last look: once more, and it does. */
    private boolean misled;

    /** Whether a member had nothing of the group, as of the last look: once more, and it is let go. */
    private boolean lost;

    GroupWork(Calls calls, GroupHost.All hosts) {
        this.calls = calls;
        this.hosts = hosts;
    }

    /** Makes one move at most, and waits for it; true if there was one. */
    boolean move(MetadataGroup group, HostedGroups look)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        boolean wasMisled = misled;
        boolean wasLost = lost;
        misled = false;
        lost = false;
        return move(group, look, wasMisled, wasLost);
    }

    private boolean move(MetadataGroup group, HostedGroups look, boolean wasMisled, boolean wasLost)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        Optional<MemberStatus> leader = look.leader(group.id());
        if (group.founding()) {
            return found(group, look, leader);
        }
        if (leader.isEmpty() || leader.get().leader().isEmpty() || !leader.get().stable()) {
            return false;
        }
        NodeId leading = leader.get().leader().get();
        boolean leaderIntact = !look.isDamaged(leading, group.id());
        if (!leaderIntact && handOver(group, look, leader.get())) {
            return true;
        }
        List<NodeId> current = leader.get().nodes();
        MetadataGroup.Move move = group.move();
        if (move != null) {
            if (current.contains(move.to()) && !current.contains(move.from())) {
                return look.isConfirmed(leader.get()) && endMove(group, group.afterMove());
            }
            if (!GroupMoves.isSafe(look.map(), group, move) || look.isTight(move.to())) {
                return endMove(group, group.withMove(null));
            }
            // Otherwise the other members are repaired first.
            if (!current.contains(move.to())
                    && group.membersExcept(move.from()).stream()
                            .allMatch(member -> current.contains(member)
                                    && !look.lacks(member, group.id())
                                    && !look.isDamaged(member, group.id()))) {
                return replace(group, look, leader.get(), move);
            }
        }
        for (NodeId wanted : group.members()) {
            if (!current.contains(wanted)) {
                if (!look.isThere(wanted) && require(look, wanted).draining()) {
                    continue;
                }
                return look.isThere(wanted)
                        && takeIn(
                                group, look, leader.get(), wanted, leader.get().members());
            }
            if (look.lacks(wanted, group.id())) {
                return giveUp(group, look, leader.get(), wanted, wasLost);
            }
        }
        for (NodeId node : current) {
            if (!group.members().contains(node)) {
                return letGo(group, look, leader.get(), node);
            }
            if (leaderIntact && look.isDamaged(node, group.id()) && canSpare(look, leader.get(), node)) {
                LOG.warn(
                        "metaserver {} has damaged files of metadata group {}, which are replaced",
                        node,
                        group.id().value());
                return letGo(group, look, leader.get(), node);
            }
        }
        return look.isConfirmed(leader.get()) && cleanUp(group, look) || lead(group, look, leader.get(), wasMisled);
    }

    private boolean found(MetadataGroup group, HostedGroups look, Optional<MemberStatus> leader)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        NodeId founder = group.members().getFirst();
        if (leader.isPresent()) {
            calls.submit(GroupId.SYSTEM, new SetGroup(new MetadataGroup(group.id(), group.members()), group.members()));
            return true;
        }
        if (!look.isThere(founder)) {
            return false;
        }
        host(look, founder).host(group.id(), true);
        return true;
    }

    /**
     * Exchanges the two in one change of the configuration, which Raft begins when the new member has caught up. With two changes, a failure
     * domain could have half of the votes in between.
     */
    private boolean replace(MetadataGroup group, HostedGroups look, MemberStatus leader, MetadataGroup.Move move)
            throws MetadataUnavailableException, InterruptedException {
        if (!look.isThere(move.to())
                || isCurrent(look, leader, move.from()) && !leader.lagging().isEmpty()) {
            return false;
        }
        if (leader.leader().orElseThrow().equals(move.from())) {
            return handOver(group.afterMove(), look, leader);
        }
        return takeIn(group, look, leader, move.to(), peersExcept(leader, move.from()));
    }

    private boolean endMove(MetadataGroup group, MetadataGroup result)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        calls.submit(GroupId.SYSTEM, new SetGroup(result, group.members()));
        LOG.info(
                "metadata group {} has finished its move, and has the members {}",
                group.id().value(),
                result.members());
        return true;
    }

    private boolean takeIn(MetadataGroup group, HostedGroups look, MemberStatus leader, NodeId node, List<Peer> staying)
            throws MetadataUnavailableException, InterruptedException {
        String address = require(look, node).peerAddress();
        for (Peer peer : leader.members()) {
            // The new member would also answer the appends for its predecessor at this address, and so count twice.
            if (peer.address().equals(address) && !look.isThere(peer.node())) {
                return letGo(group, look, leader, peer.node());
            }
        }
        if (look.isDamaged(node, group.id())) {
            if (look.isDamaged(leader.leader().orElseThrow(), group.id())) {
                // The leader's files are no better, and these may be intact where the leader's are not.
                return false;
            }
            host(look, node).drop(group.id());
        }
        LOG.info("metadata group {} adds the member {}", group.id().value(), node);
        host(look, node).host(group.id(), false);
        List<Peer> members = new ArrayList<>(staying);
        members.add(new Peer(node, address));
        host(look, leader.leader().orElseThrow()).setMembers(group.id(), members);
        return true;
    }

    /** It stays intended, so the next move takes it in. */
    private boolean giveUp(MetadataGroup group, HostedGroups look, MemberStatus leader, NodeId node, boolean wasLost)
            throws MetadataUnavailableException, InterruptedException {
        lost = true;
        if (!wasLost) {
            return false;
        }
        LOG.warn(
                "metaserver {} has lost its copy of metadata group {}{}",
                node,
                group.id().value(),
                group.id().isForked() ? ", or has missed its fork" : "");
        return letGo(group, look, leader, node);
    }

    private boolean letGo(MetadataGroup group, HostedGroups look, MemberStatus leader, NodeId node)
            throws MetadataUnavailableException, InterruptedException {
        NodeId leading = leader.leader().orElseThrow();
        if (node.equals(leading)) {
            return handOver(group, look, leader);
        }
        LOG.info("metadata group {} removes the member {}", group.id().value(), node);
        host(look, leading).setMembers(group.id(), peersExcept(leader, node));
        return true;
    }

    private static List<Peer> peersExcept(MemberStatus leader, NodeId node) {
        return leader.members().stream()
                .filter(peer -> !peer.node().equals(node))
                .toList();
    }

    /** Moves the leadership to an intact member that is up to date; false if there is none. */
    private boolean handOver(MetadataGroup group, HostedGroups look, MemberStatus leader)
            throws MetadataUnavailableException, InterruptedException {
        Optional<NodeId> heir = group.members().stream()
                .filter(member -> leader.nodes().contains(member)
                        && isCurrent(look, leader, member)
                        && !look.isDamaged(member, group.id()))
                .findFirst();
        if (heir.isPresent()) {
            host(look, leader.leader().orElseThrow()).transfer(group.id(), heir.get());
        }
        return heir.isPresent();
    }

    /** Whether the other members would have a majority among themselves. */
    private static boolean canSpare(HostedGroups look, MemberStatus leader, NodeId node) {
        long working = leader.nodes().stream()
                .filter(member -> !member.equals(node) && isCurrent(look, leader, member))
                .count();
        return working > (leader.nodes().size() - 1) / 2;
    }

    private static boolean isCurrent(HostedGroups look, MemberStatus leader, NodeId member) {
        return look.isThere(member) && !leader.lagging().contains(member);
    }

    /** Servers that have what was a member of the group once. */
    private boolean cleanUp(MetadataGroup group, HostedGroups look)
            throws MetadataUnavailableException, InterruptedException {
        for (NodeId server : look.members(group.id()).keySet()) {
            if (!group.uses(server)) {
                LOG.info(
                        "metaserver {} deletes its copy of metadata group {}",
                        server,
                        group.id().value());
                host(look, server).drop(group.id());
                return true;
            }
        }
        return false;
    }

    /**
     * Moves the leader to where it should be, if that has been so for a while. One without room refuses what others could take, so it is moved
     * at once. But unless a majority has room, one without must lead, or clients would use up the reserves of the members that the group needs.
     * A member that some servers cannot call is better only than a leader without room.
     */
    private boolean lead(MetadataGroup group, HostedGroups look, MemberStatus leader, boolean wasMisled)
            throws MetadataUnavailableException, InterruptedException {
        NodeId leading = leader.leader().orElseThrow();
        long roomy = group.members().stream()
                .filter(member -> look.isThere(member) && !look.isTight(member))
                .count();
        boolean isShort = roomy <= group.members().size() / 2;
        if (isShort && look.isTight(leading)) {
            return false;
        }
        Optional<NodeId> able = group.members().stream()
                .filter(member -> isCurrent(look, leader, member)
                        && look.isTight(member) == isShort
                        && (!look.isShunned(member) || look.isTight(leading))
                        && !look.isDamaged(member, group.id()))
                .findFirst();
        if (able.isEmpty() || able.get().equals(leading)) {
            return false;
        }
        if (!isShort && !look.isTight(leading)) {
            if (!able.get().equals(group.members().getFirst())) {
                return false;
            }
            misled = true;
            if (!wasMisled) {
                return false;
            }
        }
        host(look, leading).transfer(group.id(), able.get());
        return true;
    }

    private GroupHost host(HostedGroups look, NodeId node) throws MetadataUnavailableException {
        return hosts.of(require(look, node));
    }

    private static Node require(HostedGroups look, NodeId node) throws MetadataUnavailableException {
        Node known = look.map().nodes().get(node);
        if (known == null) {
            throw new MetadataUnavailableException("metaserver " + node + " is not on the map", null);
        }
        return known;
    }
}

package io.coffer.common.rpc;

import io.coffer.common.id.NodeId;
import java.util.List;

/**
 * The traces of an earlier membership on a host that joins.
 *
 * @param formerNodes the node that each of its disks names
 * @param members its own nodes, in the order of their rights; empty on a new or reinstalled host
 */
public record HostPast(List<NodeId> formerNodes, List<NodeId> members) {
    public static final HostPast NONE = new HostPast(List.of(), List.of());

    /** The upper limit on the number of disks in one host. */
    public static final int MAX_DISKS = 1000;
}

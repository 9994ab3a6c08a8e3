package io.coffer.common.job;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metadata.value.SystemGroupCalls;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The pauses, cursors and reports of jobs, which are named values. Nothing is stored before cluster version 6. Thread-safe.
 *
 * @param <X> the exception for a failed call
 */
public final class JobStore<X extends Exception> {
    private final SystemGroupCalls<X> group;
    private final NamedValue<String, X> pauses;
    private volatile boolean available;

    public JobStore(SystemGroupCalls<X> group) {
        this.group = group;
        this.pauses = NamedValue.ofText(group, ValueNames.JOB_PAUSES);
    }

    /** Whether the cluster version allows these values. */
    public boolean isAvailable() throws RefusedException, X {
        if (!available && group.query(new ClusterQuery.GetClusterId()).version() >= KnownVersions.RELEASE_0_3) {
            available = true;
        }
        return available;
    }

    /** The names of the paused jobs. */
    public Set<String> paused() throws X {
        return pauses.read().value().lines().collect(Collectors.toSet());
    }

    /** @throws RefusedException {@code VERSION_TOO_LOW} before the upgrade is finished */
    public void setPaused(JobKind kind, boolean paused) throws RefusedException, X {
        if (!isAvailable()) {
            throw new RefusedException(
                    Refusal.VERSION_TOO_LOW,
                    "pausing jobs needs cluster version " + KnownVersions.RELEASE_0_3
                            + ": run 'coffer admin upgrade finish' first");
        }
        pauses.update(text -> {
            Set<String> names = new TreeSet<>(text.lines().toList());
            if (paused) {
                names.add(kind.label());
            } else {
                names.remove(kind.label());
            }
            return names.stream().map(name -> name + '\n').collect(Collectors.joining());
        });
    }

    /** The reports of the processes that are up. The node of a single-node deployment is a dataserver; the dataservers of a cluster do not report. */
    public Map<Node, JobReport> reports(ClusterMap map) throws X {
        boolean singleNode = map.nodes().values().stream().allMatch(node -> node.role() == Node.Role.DATASERVER);
        Map<Node, JobReport> reports = new HashMap<>();
        for (Node node : map.nodes().values()) {
            if (node.state() == Node.State.UP && (singleNode || node.role() != Node.Role.DATASERVER)) {
                reports.put(node, report(node.id()));
            }
        }
        return reports;
    }

    public JobReport report(NodeId node) throws X {
        return JobReport.decode(reportOf(node).read().value());
    }

    /** Returns false if the cluster version does not allow it yet. */
    boolean store(NodeId node, JobReport report) throws RefusedException, X {
        return write(reportOf(node), report.encode());
    }

    String cursor(JobKind kind, GroupId of) throws X {
        return cursorOf(kind, of).read().value();
    }

    /** Returns false if the cluster version does not allow it yet. */
    boolean store(JobKind kind, GroupId of, String cursor) throws RefusedException, X {
        return write(cursorOf(kind, of), cursor);
    }

    private boolean write(NamedValue<String, X> value, String text) throws RefusedException, X {
        if (!isAvailable()) {
            return false;
        }
        value.update(_ -> text);
        return true;
    }

    private NamedValue<String, X> reportOf(NodeId node) {
        return NamedValue.ofText(group, ValueNames.JOB_REPORT + node);
    }

    private NamedValue<String, X> cursorOf(JobKind kind, GroupId of) {
        return NamedValue.ofText(group, ValueNames.JOB_CURSOR + kind.label() + "/" + of.value());
    }
}

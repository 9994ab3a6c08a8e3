package io.coffer.common.job;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metadata.value.SystemGroupCalls;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The pauses, cursors and reports of jobs, which are named values. Thread-safe.
 *
 * @param <X> the exception for a failed call
 */
public final class JobStore<X extends Exception> {
    private final SystemGroupCalls<X> group;
    private final NamedValue<String, X> pauses;

    public JobStore(SystemGroupCalls<X> group) {
        this.group = group;
        this.pauses = NamedValue.ofText(group, ValueNames.JOB_PAUSES);
    }

    /** The names of the paused jobs. */
    public Set<String> paused() throws X {
        return pauses.read().value().lines().collect(Collectors.toSet());
    }

    public void setPaused(JobKind kind, boolean paused) throws RefusedException, X {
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

    void store(NodeId node, JobReport report) throws RefusedException, X {
        reportOf(node).update(_ -> report.encode());
    }

    String cursor(JobKind kind, GroupId of) throws X {
        return cursorOf(kind, of).read().value();
    }

    void store(JobKind kind, GroupId of, String cursor) throws RefusedException, X {
        cursorOf(kind, of).update(_ -> cursor);
    }

    private NamedValue<String, X> reportOf(NodeId node) {
        return NamedValue.ofText(group, ValueNames.JOB_REPORT + node);
    }

    private NamedValue<String, X> cursorOf(JobKind kind, GroupId of) {
        return NamedValue.ofText(group, ValueNames.JOB_CURSOR + kind.label() + "/" + of.value());
    }
}

package io.coffer.metaserver.background.group;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.metaserver.consensus.GroupSpec;
import io.coffer.metaserver.consensus.MemberStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One attempt to open the child of a paused group on its members. */
record ChildOpening(GroupSplit.Dependencies dependencies, GroupSpec child) {
    private static final Logger LOG = LoggerFactory.getLogger(ChildOpening.class);

    /** The longest wait for the other members once a majority has the child. A member that misses the fork needs a whole copy later. */
    private static final Duration GRACE = Duration.ofMillis(250);

    /** Returns once the child has a leader, which proves that a majority of its members has its state. */
    void run(MemberStatus parent) throws MetadataUnavailableException, RefusedException, InterruptedException {
        ClusterMap map = dependencies.calls().map();
        CompletionService<Optional<GroupHost>> answers = new ExecutorCompletionService<>(dependencies.threads());
        List<Node> asked = parent.nodes().stream()
                .filter(node -> !parent.lagging().contains(node))
                .map(map.nodes()::get)
                .filter(Objects::nonNull)
                .toList();
        for (Node node : asked) {
            Future<Optional<GroupHost>> _ = answers.submit(() -> open(node, parent.group()));
        }
        List<GroupHost> opened = new ArrayList<>();
        for (int i = 0; i < asked.size(); i++) {
            Future<Optional<GroupHost>> answer =
                    isMajority(opened) ? answers.poll(GRACE.toMillis(), TimeUnit.MILLISECONDS) : answers.take();
            if (answer == null) {
                break;
            }
            if (answer.state() != Future.State.SUCCESS) {
                throw new IllegalStateException("opening a forked group has failed with a bug", answer.exceptionNow());
            }
            answer.resultNow().ifPresent(opened::add);
        }
        if (!isMajority(opened)) {
            throw new MetadataUnavailableException(
                    "only " + opened.size() + " of " + child.peers().size() + " members have opened the new group",
                    null);
        }
        (opened.contains(dependencies.here()) ? dependencies.here() : opened.getFirst())
                .openFork(parent.group(), child, true);
    }

    private boolean isMajority(List<GroupHost> opened) {
        return 2 * opened.size() > child.peers().size();
    }

    private Optional<GroupHost> open(Node node, GroupId parent) throws InterruptedException {
        GroupHost host = dependencies.hosts().of(node);
        try {
            host.openFork(parent, child, false);
            return Optional.of(host);
        } catch (MetadataUnavailableException e) {
            LOG.info(
                    "metaserver {} has not opened metadata group {}: {}",
                    node.label(),
                    child.group().value(),
                    e.getMessage());
            return Optional.empty();
        }
    }
}

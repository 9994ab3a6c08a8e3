package io.coffer.deploy.node;

import io.coffer.common.time.WallClock;
import io.coffer.deploy.trust.TrustFile;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The inputs of a cluster process besides its configuration.
 *
 * @param variables the environment variables
 * @param clock the clock of this host
 * @param removal is notified when this node is removed from the cluster
 * @param local the other roles of the process
 */
public record ProcessEnvironment(
        Map<String, String> variables, WallClock clock, RemovedNodeExit removal, LocalRoles local) {
    /** For a process with one role. */
    public ProcessEnvironment(Map<String, String> variables, WallClock clock, RemovedNodeExit removal) {
        this(variables, clock, removal, new LocalRoles(List.of(), new CatchUp(Set.of()), List.of(), TrustFile.NONE));
    }
}

package io.coffer.deploy.node;

import io.coffer.common.time.WallClock;
import java.util.Map;

/**
 * The inputs of a cluster process besides its configuration.
 *
 * @param variables the environment variables
 * @param clock the clock of this host
 * @param removal is notified when this node is removed from the cluster
 */
public record ProcessEnvironment(Map<String, String> variables, WallClock clock, RemovedNodeExit removal) {}

/**
 * Prepares a pod of the Helm chart: its root key pair, its location, its disks, and the decision to found a cluster or to join one.
 *
 * <p>May use: picocli, Jackson.
 */
@NullMarked
package io.coffer.deploy.cli.pod;

import org.jspecify.annotations.NullMarked;

/**
 * Encrypts secrets with the cluster's key, derives keys from passwords, and computes HMACs.
 *
 * <p>May use: Bouncy Castle.
 */
@NullMarked
package io.coffer.common.seal;

import org.jspecify.annotations.NullMarked;

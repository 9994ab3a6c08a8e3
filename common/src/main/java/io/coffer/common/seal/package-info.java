/** Encrypts secrets with the cluster's key, and computes HMACs. */
@NullMarked
package io.coffer.common.seal;

import org.jspecify.annotations.NullMarked;

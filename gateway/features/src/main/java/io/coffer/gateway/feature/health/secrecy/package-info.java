/**
 * Tells what is encrypted, which drives may hold plaintext or keys, and whether a drive can be sent back.
 *
 * <p>May use: Jackson.
 */
@NullMarked
package io.coffer.gateway.feature.health.secrecy;

import org.jspecify.annotations.NullMarked;

package io.coffer.common.metadata.usage;

import io.coffer.common.metadata.Reply;
import java.nio.ByteBuffer;

/**
 * The progress of the monthly pass that deletes old records.
 *
 * @param horizon the first hour that is kept
 * @param next the key at which the pass continues; empty if it is complete
 */
public record UsageExpiry(int horizon, ByteBuffer next) implements Reply {}

package io.coffer.common.metadata.encryption;

import io.coffer.common.metadata.Reply;

/**
 * The result of renewing seals.
 *
 * @param moved the number of runs with an outdated seal that commands have put into another row since the first
 *     renewal. If a scan of all rows finds no such seal and this number has not changed meanwhile, none is left
 */
public record SealsReply(int replaced, long moved) implements Reply {}

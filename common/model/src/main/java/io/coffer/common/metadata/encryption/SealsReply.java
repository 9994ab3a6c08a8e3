package io.coffer.common.metadata.encryption;

import io.coffer.common.metadata.Reply;

/**
 * The result of renewing seals.
 *
 * @param moved runs with an earlier seal that commands have put into another row since the first renewal: whoever goes over all rows,
 *     finds none, and sees this unchanged at the end, knows that there is none
 */
public record SealsReply(int replaced, long moved) implements Reply {}

package io.coffer.common.metadata.rewrite;

import io.coffer.common.metadata.Reply;
import java.util.List;

/** A page of the keys that wait to be converted. */
public record RevisitsReply(List<Revisit> revisits) implements Reply {}

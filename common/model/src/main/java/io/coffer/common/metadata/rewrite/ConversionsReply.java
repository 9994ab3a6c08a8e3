package io.coffer.common.metadata.rewrite;

import io.coffer.common.metadata.Reply;
import java.util.List;

/** Conversions, with the unfinished ones first. */
public record ConversionsReply(List<Conversion> conversions) implements Reply {}

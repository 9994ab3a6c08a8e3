package io.coffer.common.metadata.quota;

import io.coffer.common.metadata.Reply;
import java.util.List;

/** Allowances of one bucket group. */
public record AllowancesReply(List<Allowance> allowances) implements Reply {}

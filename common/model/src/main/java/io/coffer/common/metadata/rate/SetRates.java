package io.coffer.common.metadata.rate;

import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.SystemGroupCommand;

/**
 * Changes the named limits of a holder and keeps its others. {@code QuotaLimits.UNLIMITED} removes a limit. NO_SUCH_ENTITY, and QUOTA_PROTECTED
 * if a higher authority has set them.
 */
public record SetRates(String holder, Rates changes) implements SystemGroupCommand<Reply.Done> {}

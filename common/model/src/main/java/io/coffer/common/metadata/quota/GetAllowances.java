package io.coffer.common.metadata.quota;

import io.coffer.common.metadata.BucketGroupQuery;
import java.util.List;

/** A group's allowances for these quotas, in the same order. */
public record GetAllowances(List<Long> quotas) implements BucketGroupQuery<AllowancesReply> {}

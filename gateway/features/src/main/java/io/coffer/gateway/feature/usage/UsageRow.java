package io.coffer.gateway.feature.usage;

import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.usage.Hours;
import io.coffer.common.metadata.usage.Traffic;
import io.coffer.common.metadata.usage.UsageName;
import io.coffer.common.metadata.usage.UsageSubject;
import io.coffer.common.metadata.usage.UsageTotals;
import java.math.BigInteger;
import java.util.Map;
import java.util.TreeMap;

/**
 * The usage of one subject in a report, or of one interval in a series. Names and ids are empty below the subject's level, and in a series.
 *
 * @param start the start of the period or the interval, in ISO 8601
 * @param tenant also empty for accounts without a tenant
 * @param storedBytes at the end, like {@code objects}
 * @param byteHours by protection policy: the sum of the stored bytes at the end of each hour
 * @param keptBytes the part of {@code storedBytes} that recovery windows keep, as {@code keptByteHours} is of {@code byteHours}
 * @param errors the S3 requests that were refused or have failed
 */
public record UsageRow(
        String start,
        String tenant,
        String tenantId,
        String account,
        String accountId,
        String bucket,
        String bucketId,
        long storedBytes,
        long objects,
        Map<String, BigInteger> byteHours,
        long reads,
        long writes,
        long lists,
        long deletes,
        long bytesIn,
        long bytesOut,
        long keptBytes,
        BigInteger keptByteHours,
        long errors) {

    /** Wrong clocks can date a deletion before its upload. The negative size in between is reported as zero. */
    static UsageRow between(UsageSubject subject, int from, UsageTotals before, int to, UsageTotals after) {
        Map<String, BigInteger> byteHours = new TreeMap<>();
        after.storage().forEach(part -> byteHours.put(part.policy(), part.byteHoursBefore(to)));
        before.storage()
                .forEach(part -> byteHours.merge(
                        part.policy(), part.byteHoursBefore(from).negate(), BigInteger::add));
        byteHours.values().removeIf(sum -> sum.signum() <= 0);
        Traffic traffic = after.traffic().minus(before.traffic());
        Quantity size = after.size().above(Quantity.ZERO);
        UsageName tenant = subject.at(UsageSubject.TENANT);
        UsageName bucket = subject.at(UsageSubject.BUCKET);
        return new UsageRow(
                Hours.start(from).toString(),
                tenant.name(),
                id(tenant),
                subject.at(UsageSubject.ACCOUNT).name(),
                subject.accountId(),
                bucket.name(),
                id(bucket),
                size.bytes(),
                size.objects(),
                byteHours,
                traffic.reads(),
                traffic.writes(),
                traffic.lists(),
                traffic.deletes(),
                traffic.bytesIn(),
                traffic.bytesOut(),
                Math.max(0, after.size().keptBytes()),
                after.keptByteHoursBefore(to)
                        .subtract(before.keptByteHoursBefore(from))
                        .max(BigInteger.ZERO),
                traffic.errors());
    }

    private static String id(UsageName name) {
        return name.equals(UsageName.NONE) ? "" : Long.toString(name.id());
    }
}

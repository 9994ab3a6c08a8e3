package io.coffer.gateway.feature.inspect.load;

import java.util.Comparator;

/**
 * The requests of the last minute that concern one key, address, bucket or disk.
 *
 * @param account the account of a key, or that which an address has used last; otherwise empty
 * @param bytes in both directions
 * @param errors the requests that were refused or have failed, without the answers 304, 404, 412 and 416
 * @param meanMillis the mean time of a request, or of its calls to the disk
 * @param lastError the code of the last error; empty without errors, and for a disk
 */
public record LoadRow(
        String name, String account, long requests, long bytes, long errors, double meanMillis, String lastError) {
    /** The figure by which rows are ranked. */
    public enum Order {
        REQUESTS,
        BYTES,
        ERRORS,
        LATENCY;

        Comparator<LoadRow> highestFirst() {
            return Comparator.comparingDouble(this::figure)
                    .thenComparingLong(LoadRow::requests)
                    .reversed()
                    .thenComparing(LoadRow::name);
        }

        private double figure(LoadRow row) {
            return switch (this) {
                case REQUESTS -> (double) row.requests;
                case BYTES -> (double) row.bytes;
                case ERRORS -> (double) row.errors;
                case LATENCY -> row.meanMillis;
            };
        }
    }

    LoadRow plus(LoadRow other) {
        long all = requests + other.requests;
        return new LoadRow(
                name,
                account.isEmpty() ? other.account : account,
                all,
                bytes + other.bytes,
                errors + other.errors,
                rounded((meanMillis * requests + other.meanMillis * other.requests) / all),
                lastError.isEmpty() ? other.lastError : lastError);
    }

    static double rounded(double millis) {
        return Math.round(millis * 10) / 10.0;
    }
}

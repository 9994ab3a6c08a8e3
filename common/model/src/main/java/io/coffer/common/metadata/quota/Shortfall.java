package io.coffer.common.metadata.quota;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import java.util.Arrays;

/**
 * The detail of a {@link Refusal#NO_ALLOWANCE}.
 *
 * @param growth the growth that the command would have caused
 * @param wanted the total of grants with which it would have passed. Concurrent writers therefore ask for the same grant
 */
public record Shortfall(long quota, Quantity growth, Quantity wanted) {
    public RefusedException toRefusal() {
        // Replies are stored, so a group that counts no entries yet must produce the same text as earlier releases.
        String entries =
                growth.entries() == 0 && wanted.entries() == 0 ? "" : " " + growth.entries() + " " + wanted.entries();
        return new RefusedException(
                Refusal.NO_ALLOWANCE,
                quota + " " + growth.bytes() + " " + growth.objects() + " " + wanted.bytes() + " " + wanted.objects()
                        + entries);
    }

    public static Shortfall of(RefusedException refused) {
        long[] numbers = Arrays.stream((refused.detail() + " 0 0").split(" "))
                .mapToLong(Long::parseLong)
                .toArray();
        return new Shortfall(
                numbers[0],
                new Quantity(numbers[1], numbers[2], numbers[5]),
                new Quantity(numbers[3], numbers[4], numbers[6]));
    }
}

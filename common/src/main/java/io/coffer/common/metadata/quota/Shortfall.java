package io.coffer.common.metadata.quota;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import java.util.Arrays;

/**
 * The detail of a {@link Refusal#NO_ALLOWANCE}.
 *
 * @param growth that the command would have caused
 * @param wanted the total of grants with which it would have passed. Concurrent writers therefore ask for the same grant
 */
public record Shortfall(long quota, Quantity growth, Quantity wanted) {
    public RefusedException toRefusal() {
        return new RefusedException(
                Refusal.NO_ALLOWANCE,
                quota + " " + growth.bytes() + " " + growth.objects() + " " + wanted.bytes() + " " + wanted.objects());
    }

    public static Shortfall of(RefusedException refused) {
        long[] numbers = Arrays.stream(refused.detail().split(" "))
                .mapToLong(Long::parseLong)
                .toArray();
        return new Shortfall(numbers[0], new Quantity(numbers[1], numbers[2]), new Quantity(numbers[3], numbers[4]));
    }
}

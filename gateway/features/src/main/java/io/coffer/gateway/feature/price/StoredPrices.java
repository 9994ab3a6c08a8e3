package io.coffer.gateway.feature.price;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.store.metadata.MetadataService;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.YearMonth;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The price lists of the cluster. Each applies until the next one begins, so a new list leaves earlier months alone. Thread-safe. */
public final class StoredPrices {
    private final NamedValue<List<PriceList>, RequestException> value;

    public StoredPrices(MetadataService metadata) {
        this.value =
                new NamedValue<>(metadata, ValueNames.PRICES, List.of(), StoredPrices::decode, StoredPrices::encode);
    }

    /** All lists, the earliest first. */
    public List<PriceList> all() throws RequestException {
        return value.read().value();
    }

    public Optional<PriceList> applyingTo(YearMonth month) throws RequestException {
        return all().reversed().stream()
                .filter(list -> !list.from().isAfter(month))
                .findFirst();
    }

    /** Adds a list, or replaces the one that begins in the same month. */
    public void put(PriceList list, ExpectedRevision expected) throws RefusedException, RequestException {
        value.update(lists -> {
            expected.require(lists.stream()
                    .filter(old -> old.from().equals(list.from()))
                    .map(PriceList::revision)
                    .findFirst()
                    .orElse(Revisions.NONE));
            return Stream.concat(without(lists, list.from()), Stream.of(list))
                    .sorted(Comparator.comparing(PriceList::from))
                    .toList();
        });
    }

    public void remove(YearMonth from) throws RefusedException, RequestException {
        value.update(lists -> without(lists, from).toList());
    }

    private static Stream<PriceList> without(List<PriceList> lists, YearMonth from) {
        return lists.stream().filter(list -> !list.from().equals(from));
    }

    private static List<PriceList> decode(ByteBuffer bytes) {
        return StandardCharsets.UTF_8
                .decode(bytes)
                .toString()
                .lines()
                .map(PriceList::fromLine)
                .toList();
    }

    private static ByteBuffer encode(List<PriceList> lists) {
        return StandardCharsets.UTF_8.encode(
                lists.stream().map(PriceList::toLine).collect(Collectors.joining()));
    }
}

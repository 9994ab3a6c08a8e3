package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.rewrite.ConversionCommand;
import io.coffer.common.metadata.usage.Hours;
import io.coffer.common.suite.Seeds;
import io.coffer.common.suite.Suite;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.usage.TrafficRecorder;
import io.coffer.metaserver.memory.Interceptor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** Years of traffic, moves, conversions, deletions, lost answers and killed gateways, compared with a plain list of events. */
@Tag(Suite.FEATURES)
final class UsageSeededTest extends UsageFixture {
    private static final List<String> ACCOUNTS = List.of("lab", "office", "shop");
    private static final List<String> LEVELS = List.of("tenant", "account", "bucket");

    private final Map<String, String> tenants =
            new HashMap<>(Map.of("lab", "campus", "office", "campus", "shop", "mall"));
    private final List<ModelBucket> buckets = new ArrayList<>();
    private final List<Sent> committed = new ArrayList<>();
    private final NavigableMap<Integer, List<Stored>> samples = new TreeMap<>(Map.of(0, List.of()));

    private record Sent(List<String> path, int hour, long bytes) {}

    private record Stored(List<String> path, String policy, long bytes) {}

    private final class ModelBucket {
        final String account;
        final Bucket bucket;
        String policy = "replica-3";
        int bytes = 1;

        ModelBucket(String name, String account) {
            this.account = account;
            bucket = bucket(name, account, bytes);
        }

        List<String> path() {
            return List.of(
                    tenants.get(account), account, Long.toString(bucket.id().value()));
        }
    }

    private final class ModelGateway {
        final TrafficRecorder real = recorder(clock);
        final List<Supplier<Sent>> counted = new ArrayList<>();
        final List<Supplier<Sent>> batch = new ArrayList<>();
        boolean inDoubt;

        void count(ModelBucket from, long bytes) {
            int hour = Hours.of(now);
            real.of(from.bucket.owner(), from.bucket).sent(bytes);
            counted.add(() -> new Sent(from.path(), hour, bytes));
        }

        void deliver() throws Exception {
            real.deliver();
            commit(batch);
            commit(counted);
            inDoubt = false;
        }

        void fail(boolean afterCommit) {
            if (!inDoubt) {
                batch.addAll(counted);
                counted.clear();
                inDoubt = true;
            }
            group.intercept(afterCommit ? Interceptor.losingAnswers() : Interceptor.unavailable());
            assertThatThrownBy(real::deliver).isInstanceOf(RequestException.class);
            group.intercept(Interceptor.NONE);
            if (afterCommit) {
                commit(batch);
            }
        }

        private void commit(List<Supplier<Sent>> events) {
            events.forEach(event -> committed.add(event.get()));
            events.clear();
        }
    }

    static LongStream seeds() {
        return Seeds.some(15);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void reportsAndSeriesAgreeWithTheEvents(long seed) throws Exception {
        SplittableRandom dice = new SplittableRandom(seed);
        for (int i = 0; i < 5; i++) {
            buckets.add(new ModelBucket("bucket-" + i, ACCOUNTS.get(i % 3)));
        }
        for (int round = 0; round < 15; round++) {
            ModelGateway[] gateways = {new ModelGateway(), new ModelGateway()};
            for (int step = 0; step < 50; step++) {
                act(dice, gateways[dice.nextInt(2)]);
            }
            // The other gateway is killed.
            gateways[0].deliver();
            expire();
            int end = Hours.of(now) + 1;
            compare(Hours.horizon(now), end);
            compare(end - dice.nextInt(6, 12), end - dice.nextInt(6));
            now += dice.nextLong(100 * DAY);
        }
    }

    private void act(SplittableRandom dice, ModelGateway gateway) throws Exception {
        ModelBucket some = buckets.get(dice.nextInt(buckets.size()));
        gateway.count(some, dice.nextInt(1, 1000));
        switch (dice.nextInt(9)) {
            case 0 -> gateway.deliver();
            case 1 -> gateway.fail(dice.nextBoolean());
            case 2 -> {
                some.bytes = dice.nextInt(100);
                group.given().object(some.bucket, "k", some.bytes);
            }
            case 3 -> {
                some.policy = "replica-" + dice.nextInt(2, 4);
                group.execute(new ConversionCommand.ConvertBucket(some.bucket.id(), some.policy));
            }
            case 4 -> {
                String tenant = List.of("campus", "mall", "").get(dice.nextInt(3));
                group.execute(new IdentityCommand.SetAccountTenant(some.bucket.owner(), tenant));
                tenants.put(some.account, tenant);
            }
            case 5 -> {
                delete(some.bucket);
                buckets.set(buckets.indexOf(some), new ModelBucket(some.bucket.name(), ACCOUNTS.get(dice.nextInt(3))));
            }
            case 6 -> {
                sample();
                samples.put(
                        Hours.of(now),
                        buckets.stream()
                                .map(one -> new Stored(one.path(), one.policy, one.bytes))
                                .toList());
            }
            default -> now += dice.nextLong(2 * HOUR);
        }
    }

    private void compare(int from, int to) {
        String period = "?from=" + Hours.start(from) + "&to=" + Hours.start(to);
        for (int depth = 1; depth <= LEVELS.size(); depth++) {
            assertThat(figures(
                            call("GET usage/report" + period + "&by=" + LEVELS.get(depth - 1))
                                    .get("items"),
                            depth))
                    .isEqualTo(expected(from, to, depth));
        }
        int step = to - from > 24 ? 24 : 1;
        JsonNode series = call("GET usage/series" + period + (step == 1 ? "&step=hour" : ""))
                .get("items");
        assertThat(series).hasSize(Math.ceilDiv(to - from, step));
        for (int hour = from; hour < to; hour += step) {
            assertThat(figures(List.of(series.get((hour - from) / step)), 0))
                    .isEqualTo(expected(hour, Math.min(to, hour + step), 0));
        }
    }

    private static Map<String, Long> figures(Iterable<JsonNode> rows, int depth) {
        Map<String, Long> figures = new TreeMap<>();
        for (JsonNode row : rows) {
            List<String> path = Stream.of("tenant", "account", "bucketId")
                    .map(name -> row.get(name).asString())
                    .toList();
            Stream.of("bytesOut", "storedBytes", "objects")
                    .forEach(name ->
                            add(figures, path, depth, name, row.get(name).asLong()));
            row.get("byteHours").forEachEntry((policy, sum) -> add(figures, path, depth, policy, sum.asLong()));
        }
        return figures;
    }

    private Map<String, Long> expected(int from, int to, int depth) {
        Map<String, Long> figures = new TreeMap<>();
        committed.stream()
                .filter(sent -> sent.hour() >= from && sent.hour() < to)
                .forEach(sent -> add(figures, sent.path(), depth, "bytesOut", sent.bytes()));
        samples.forEach((since, sizes) -> {
            int hours = Math.min(to, Objects.requireNonNullElse(samples.higherKey(since), to)) - Math.max(from, since);
            sizes.forEach(size -> add(figures, size.path(), depth, size.policy(), size.bytes() * Math.max(0, hours)));
        });
        for (Stored size : samples.lowerEntry(to).getValue()) {
            add(figures, size.path(), depth, "storedBytes", size.bytes());
            add(figures, size.path(), depth, "objects", 1);
        }
        return figures;
    }

    private static void add(Map<String, Long> figures, List<String> path, int depth, String name, long value) {
        if (value != 0) {
            figures.merge(path.subList(0, depth) + name, value, Long::sum);
        }
    }
}

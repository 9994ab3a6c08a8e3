package io.coffer.it.compare;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A row that times one feature on a small and a large input.
 *
 * @param plain handles the same input through plain S3, for the ratio; null if the feature is plain S3 itself
 * @param rehearses whether unmeasured passes come first, so that the servers and the client have compiled its code
 */
record Feature(
        String name,
        String label,
        Input.Kind kind,
        @Nullable Feature plain,
        boolean rehearses,
        Pass pass) {
    /** Prepares the feature, times it, and checks its result. */
    @FunctionalInterface
    interface Pass {
        Turn.Cost run(Workload load) throws Exception;
    }

    Feature(String name, String label, Input.Kind kind, @Nullable Feature plain, Pass pass) {
        this(name, label, kind, plain, true, pass);
    }

    /** The rows that leave further servers or many buckets behind come late. */
    static List<Feature> all() {
        return Stream.of(S3Rows.ALL, ProtocolRows.ALL, AdminRows.ALL, BackgroundRows.ALL)
                .flatMap(List::stream)
                .toList();
    }

    /** The rows of {@code features}, of a feature's name, or of {@code NAME:small} or {@code NAME:large}; empty for any other name. */
    static List<Row> rows(String name, int rehearsals) {
        return all().stream()
                .flatMap(feature -> Stream.of("small", "large")
                        .filter(size -> List.of("features", feature.name, feature.name + ":" + size)
                                .contains(name))
                        .<Row>map(size -> turn -> feature.measure(turn, size, rehearsals)))
                .toList();
    }

    private void measure(Turn turn, String size, int rehearsals) throws Exception {
        for (Input input : kind.inputs(turn)) {
            if (input.size().equals(size)) {
                Turn.Cost cost = cost(turn, input, rehearsals);
                if (plain != null) {
                    Turn.Cost _ = plain.cost(turn, input, rehearsals);
                    turn.begin("%s: %s".formatted(label, input.describe()));
                    // A store gets faster during a turn, so an earlier figure of plain S3 would flatter the feature.
                    Turn.Cost ofPlain = plain.pass.run(workload(turn, input));
                    turn.recordShare(plain.name, ofPlain.seconds() / cost.seconds());
                }
            }
        }
    }

    private static Workload workload(Turn turn, Input input) throws Exception {
        return turn.once("load " + input, Workload.class, () -> new Workload(turn, input));
    }

    /** Measures and records the feature once in each turn. */
    private Turn.Cost cost(Turn turn, Input input, int rehearsals) throws Exception {
        return turn.once(name + " " + input, Turn.Cost.class, () -> {
            turn.begin("%s: %s".formatted(label, input.describe()));
            Workload load = workload(turn, input);
            for (int i = 0; rehearses && i < rehearsals; i++) {
                Turn.Cost _ = pass.run(load);
            }
            Turn.Cost cost = pass.run(load);
            turn.record(cost, input.units());
            return cost;
        });
    }
}

package io.coffer.it.compare;

import io.coffer.rules.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures stores in turns. Each turn starts an empty store, measures all rows, and removes the store, so only one runs at a time.
 * {@code integration-tests/compare} provides the namespaces and the directory, and prints the result.
 */
@Command(
        name = "integration-tests/compare",
        description = {
            "Compare Coffer with MinIO, and print the result as Markdown.",
            "It needs Linux and root. With the defaults it takes some hours, and 60 GB in /var/tmp or $TMPDIR.",
            "docs/internals/compare.md explains the rows, and has a shorter run."
        },
        sortOptions = false,
        showDefaultValues = true,
        usageHelpWidth = 120)
public final class Comparison implements Callable<Integer> {
    private static final String CLUSTER_ROWS = "idle,first,get-4k-32,get-1m-32,get-16m-32,"
            + "put-4k-1,put-4k-32,put-1m-1,put-1m-32,put-16m-1,restic,rclone,aws,veeam,memory,features,restart";
    private static final String SINGLE_ROWS = "idle,first,get-4k-1,get-4k-32,get-1m-32,get-16m-1,get-16m-32,"
            + "put-4k-1,put-4k-32,put-1m-1,put-1m-32,put-16m-1,list,delete-1,delete-32,memory,features,restart";

    @Option(names = "--single", description = "Compare single nodes with one directory instead of clusters.")
    private boolean single;

    @Option(
            names = "--stores",
            showDefaultValue = CommandLine.Help.Visibility.NEVER,
            paramLabel = "LIST",
            description =
                    "The columns: coffer-tls, minio-tls, coffer-trusted, minio, coffer, or the path of another built checkout of"
                            + " Coffer. By default the first two, which are the stores as installed.")
    private String stores = "coffer-tls,minio-tls";

    @Option(
            names = "--rows",
            showDefaultValue = CommandLine.Help.Visibility.NEVER,
            paramLabel = "LIST",
            description = {
                "The rows, in their order. Those of get, put and delete take any size and number of connections.",
                "'features' stands for all rows of features. NAME:small or NAME:large takes one input of a feature.",
                "Default for clusters: " + CLUSTER_ROWS,
                "Default with --single: " + SINGLE_ROWS
            })
    private Optional<String> rows = Optional.empty();

    @Option(
            names = "--first",
            paramLabel = "LIST",
            description = "The rows that the row 'first' measures before the warm-up.")
    private String first = "put-1m-32,get-1m-32";

    @Option(names = "--rounds", paramLabel = "N", description = "How often each store is started and measured.")
    private int rounds = 3;

    @Option(names = "--window", paramLabel = "SECONDS", description = "The length of a timed row.")
    private int window = 20;

    @Option(
            names = "--windows",
            paramLabel = "N",
            description = "How often a row of GETs or PUTs is measured in each round.")
    private int windows = 1;

    @Option(names = "--warm-up", paramLabel = "SECONDS", description = "Unmeasured load after each start of Coffer.")
    private int warmUp = 120;

    @Option(names = "--rehearsals", paramLabel = "N", description = "Unmeasured passes before each row of a feature.")
    private int rehearsals = 2;

    @Option(names = "--scale", paramLabel = "FACTOR", description = "Multiplies the amounts of data.")
    private double scale = 1;

    @Option(names = "--delay", paramLabel = "MILLIS", description = "The added round trip between nodes; 0 for none.")
    private int delay = 1;

    @Option(names = "--work", hidden = true, required = true)
    private Path work;

    @Option(names = "--help", usageHelp = true, description = "Print this text.")
    private boolean help;

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Comparison())
                .setExecutionExceptionHandler((failure, _, _) -> {
                    System.err.println("compare: " + failure.getMessage());
                    return 2;
                })
                .execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        if (rounds < 1 || window < 1 || windows < 1 || !(scale > 0) || warmUp < 0 || rehearsals < 0 || delay < 0) {
            throw new IllegalArgumentException(
                    "--rounds, --window, --windows and --scale must be positive, and --warm-up, --rehearsals and --delay not negative");
        }
        List<String> names = words(rows.orElse(single ? SINGLE_ROWS : CLUSTER_ROWS));
        List<String> columns = words(stores);
        boolean opensPorts = names.stream().anyMatch(ProtocolRows::needsPorts);
        List<Row> loads = loads(names);
        words(first).forEach(BenchRows::inNewStore);
        List<Product> products = new ArrayList<>();
        for (String column : columns) {
            products.add(product(column));
        }
        Table table = new Table(columns, rounds, work.resolve("result.md"));
        try (Testbed testbed = new Testbed(work, single ? 1 : 4, Duration.ofMillis(delay))) {
            describe(table, testbed, columns, products);
            List<String> order = new ArrayList<>(columns);
            for (int round = 1; round <= rounds; round++) {
                for (String column : order) {
                    System.err.printf("== round %d of %d: %s%n", round, rounds, column);
                    Product product = products.get(columns.indexOf(column));
                    try (Turn turn =
                            new Turn(testbed, table, column, product, Duration.ofSeconds(window), scale, opensPorts)) {
                        take(turn, names, loads);
                    }
                }
                Collections.rotate(order, -1);
            }
        }
        return table.hasFailures() ? 1 : 0;
    }

    private static List<String> words(String list) {
        return List.of(list.split(",")).stream().distinct().toList();
    }

    private List<Row> loads(List<String> names) throws IOException {
        List<Row> loads = new ArrayList<>();
        for (String name : names) {
            switch (name) {
                case "idle", "first" -> {}
                case "restic" -> loads.add(StockClients.restic());
                case "rclone" -> loads.add(StockClients.rclone());
                case "aws" -> loads.add(StockClients.aws());
                case "veeam" -> loads.add(VeeamPattern::measure);
                case "memory" -> loads.add(turn -> turn.measureMemory("load"));
                case "restart" -> loads.add(Turn::measureRestart);
                default -> {
                    List<Row> features = Feature.rows(name, rehearsals);
                    loads.addAll(features.isEmpty() ? List.of(BenchRows.named(name, windows)) : features);
                }
            }
        }
        return loads;
    }

    private static Product product(String name) throws IOException {
        if (name.equals("minio") || name.equals("minio-tls")) {
            return new MinioServers();
        }
        if (Set.of("coffer", "coffer-tls", "coffer-trusted").contains(name)) {
            return new CofferNodes(Checkout.directory(), name.equals("coffer-trusted"));
        }
        if (!Files.exists(Path.of(name, "deploy/target/built"))) {
            throw new IllegalArgumentException(name + " is neither a store that --help lists nor a built checkout;"
                    + " running its ./coffer once builds a checkout");
        }
        return new CofferNodes(Path.of(name).toAbsolutePath(), false);
    }

    private void take(Turn turn, List<String> names, List<Row> loads) throws IOException {
        if (!turn.attempt(Turn::start)) {
            return;
        }
        if (names.contains("idle")) {
            turn.attempt(Turn::measureIdle);
        }
        if (names.contains("first")) {
            for (String row : words(first)) {
                turn.attempt(BenchRows.inNewStore(row));
            }
        }
        if (turn.product.needsWarmUp() && warmUp > 0 && !loads.isEmpty()) {
            turn.attempt(BenchRows.warmUp(Duration.ofSeconds(warmUp)));
        }
        for (Row row : loads) {
            turn.attempt(row);
        }
    }

    private void describe(Table table, Testbed testbed, List<String> columns, List<Product> products) throws Exception {
        table.note(
                ("Each cell has the median of its rounds (%d) and windows, with the lowest and the highest value. In each round, the"
                                + " stores take turns, and each starts empty.")
                        .formatted(rounds));
        table.note("Timed rows last %d s, and the scale is %s. Coffer first gets %d s of unmeasured load."
                .formatted(window, scale, warmUp));
        table.note("The row of a feature follows %d unmeasured passes. A ratio divides the first store by the second."
                .formatted(rehearsals));
        table.note("All servers and clients share %d cores and one file system. Clients talk to the first node."
                .formatted(Runtime.getRuntime().availableProcessors()));
        table.note(testbed.describe());
        for (int i = 0; i < columns.size(); i++) {
            boolean tls = Turn.usesTls(columns.get(i));
            table.note("`%s` is %s. Its clients use %s."
                    .formatted(columns.get(i), products.get(i).describe(testbed, tls), tls ? "HTTPS" : "plain HTTP"));
        }
        if (!single && columns.containsAll(List.of("coffer", "minio-tls"))) {
            table.note("MinIO cannot encrypt between its servers without encrypting for its clients too. So `minio-tls`"
                    + " does more work than `coffer`, and its equal is `coffer-tls`.");
        }
    }
}

package io.coffer.deploy.cli.bench;

import io.coffer.common.text.SecretText;
import io.coffer.common.unit.DataSize;
import io.coffer.common.unit.Durations;
import io.coffer.deploy.cli.shared.Progress;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;
import tools.jackson.databind.json.JsonMapper;

/** {@code coffer bench}. It exits with 1 if no operation succeeded, or if the server reported success with wrong data. */
@Command(
        name = "bench",
        description = "Benchmark an S3 endpoint, or check this host's disks or network.",
        sortOptions = false)
public final class BenchCommand implements Callable<Integer> {
    private static final int MAX_BATCH = 1000;
    private static final long DEFAULT_FILE_BYTES = 1L << 30;
    private static final long MAX_FILE_BYTES = 64L << 30;

    @Spec
    private CommandSpec spec;

    @Parameters(
            index = "0",
            paramLabel = "put|get|mixed|list|delete|disks|network",
            description =
                    "The workload. The last two compare this host's disks, or its network to the endpoint, with the model of a hard disk.")
    @SuppressWarnings("NullAway.Init")
    private Workload workload;

    @Parameters(index = "1..*", paramLabel = "DIR", description = "For disks: a directory on each disk.")
    private List<String> directories = new ArrayList<>();

    @Option(
            names = "--endpoint",
            paramLabel = "URL",
            defaultValue = "http://127.0.0.1:9000",
            description = "The S3 endpoint. Default: ${DEFAULT-VALUE}.")
    @SuppressWarnings("NullAway.Init")
    private String endpoint;

    @Option(
            names = "--bucket",
            paramLabel = "NAME",
            defaultValue = "coffer-bench",
            description = "The bucket, which is created if it is missing. Default: ${DEFAULT-VALUE}.")
    @SuppressWarnings("NullAway.Init")
    private String bucket;

    @Option(
            names = "--access-key",
            paramLabel = "ID",
            description = "Default: AWS_ACCESS_KEY_ID or COFFER_ROOT_ACCESS_KEY.")
    private @Nullable String accessKey;

    @Option(
            names = "--secret-key",
            paramLabel = "SECRET",
            description = "Default: AWS_SECRET_ACCESS_KEY or COFFER_ROOT_SECRET_KEY.")
    private @Nullable String secretKey;

    @Option(
            names = "--region",
            paramLabel = "NAME",
            defaultValue = "us-east-1",
            description = "The signing region. Default: ${DEFAULT-VALUE}.")
    @SuppressWarnings("NullAway.Init")
    private String region;

    @Option(
            names = "--size",
            paramLabel = "SIZE",
            defaultValue = "64KiB",
            converter = Size.class,
            description =
                    "The object size. Default: ${DEFAULT-VALUE}. For disks, the size of each temporary file, by default 1GiB.")
    @SuppressWarnings("NullAway.Init")
    private DataSize size;

    @Option(
            names = "--concurrency",
            paramLabel = "N",
            defaultValue = "32",
            description = "Connections, each with one request at a time. Default: ${DEFAULT-VALUE}.")
    private int concurrency;

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            defaultValue = "10s",
            converter = Time.class,
            description = "The length of the measurement. Default: ${DEFAULT-VALUE}.")
    @SuppressWarnings("NullAway.Init")
    private Duration duration;

    @Option(
            names = "--warmup",
            paramLabel = "TIME",
            defaultValue = "3s",
            converter = Time.class,
            description = "Unmeasured time at the start, except for delete. Default: ${DEFAULT-VALUE}.")
    @SuppressWarnings("NullAway.Init")
    private Duration warmup;

    @Option(
            names = "--operations",
            paramLabel = "N",
            defaultValue = "0",
            description = "Stop after this many operations, even before the duration ends.")
    private long operations;

    @Option(
            names = "--objects",
            paramLabel = "N",
            defaultValue = "1000",
            description = "The number of keys. Default: ${DEFAULT-VALUE}.")
    private int objects;

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            defaultValue = "bench/",
            description = "The prefix of every key. Default: ${DEFAULT-VALUE}.")
    @SuppressWarnings("NullAway.Init")
    private String prefix;

    @Option(names = "--no-prepare", description = "Do not create the objects that get, mixed and delete need.")
    private boolean noPrepare;

    @Option(
            names = "--write-percent",
            paramLabel = "N",
            defaultValue = "30",
            description = "The share of PUT in mixed. Default: ${DEFAULT-VALUE}.")
    private int writePercent;

    @Option(
            names = "--batch",
            paramLabel = "N",
            defaultValue = "1",
            description = "Keys per DeleteObjects; 1 is DeleteObject.")
    private int batch;

    @Option(
            names = "--page-size",
            paramLabel = "N",
            defaultValue = "1000",
            description = "Keys per page of list. Default: ${DEFAULT-VALUE}.")
    private int pageSize;

    @Option(names = "--delimiter", paramLabel = "TEXT", defaultValue = "", description = "The delimiter of list.")
    @SuppressWarnings("NullAway.Init")
    private String delimiter;

    @Option(names = "--verify", description = "Check every byte that is read, and every ETag.")
    private boolean verify;

    @Option(names = "--sign-payload", description = "Hash bodies into the signature instead of UNSIGNED-PAYLOAD.")
    private boolean signPayload;

    @Option(names = "--no-keepalive", description = "Open a connection for each request.")
    private boolean noKeepAlive;

    @Option(names = "--insecure", description = "Accept any certificate.")
    private boolean insecure;

    @Option(
            names = "--server-pid",
            paramLabel = "PID",
            description = "Also report this process's memory and CPU time per operation.")
    private @Nullable Long serverPid;

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    /** Parses a size with a unit. */
    static final class Size implements ITypeConverter<DataSize> {
        @Override
        public DataSize convert(String value) {
            try {
                return DataSize.parse(value);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(String.valueOf(e.getMessage()));
            }
        }
    }

    /** Parses a duration with a unit. */
    static final class Time implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String value) {
            try {
                return Durations.parse(value);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(String.valueOf(e.getMessage()));
            }
        }
    }

    @Override
    public Integer call() throws Exception {
        Report result = workload == Workload.DISKS ? checkDisks() : sendRequests();
        PrintStream out = System.out;
        if (json) {
            out.println(new JsonMapper().writeValueAsString(result.toMap()));
        } else {
            out.print(result.toText());
        }
        out.flush();
        return result.failed() ? 1 : 0;
    }

    private Report checkDisks() throws IOException, InterruptedException {
        require(!directories.isEmpty(), "give a directory on each disk");
        refuseOptions(name -> !Set.of("--size", "--json").contains(name));
        long bytes = spec.commandLine().getParseResult().hasMatchedOption("--size") ? size.bytes() : DEFAULT_FILE_BYTES;
        require(bytes >= DiskProbe.STEP_BYTES && bytes <= MAX_FILE_BYTES, "--size must be 4MiB to 64GiB for disks");
        return DiskCheck.run(directories, bytes, System.err::println);
    }

    private Report sendRequests() throws IOException, InterruptedException {
        require(directories.isEmpty(), "only the workload disks takes directories: " + String.join(" ", directories));
        if (workload == Workload.NETWORK) {
            refuseOptions(Set.of("--size", "--objects", "--no-prepare")::contains);
            size = DataSize.ofBytes(NetworkCheck.OBJECT_BYTES);
            objects = NetworkCheck.OBJECTS;
            prefix += "network-" + UUID.randomUUID() + "/";
        }
        BenchSettings settings = settings();
        Optional<ServerProcess> server = Optional.ofNullable(serverPid).map(ServerProcess::new);
        Optional<PrintStream> live = Progress.isWatched() ? Optional.of(System.err) : Optional.empty();
        BenchRun run = new BenchRun(settings, InstantSource.system(), server, live);
        return workload == Workload.NETWORK ? NetworkCheck.run(settings, run) : run.run();
    }

    private void refuseOptions(Predicate<String> isUnused) {
        spec.commandLine()
                .getParseResult()
                .matchedOptions()
                .forEach(option -> require(
                        !isUnused.test(option.longestName()),
                        option.longestName() + " does not apply to this workload"));
    }

    private BenchSettings settings() {
        require(concurrency >= 1, "--concurrency must be at least 1");
        require(objects >= 1, "--objects must be at least 1");
        require(writePercent >= 0 && writePercent <= 100, "--write-percent must be 0 to 100");
        require(batch >= 1 && batch <= MAX_BATCH, "--batch must be 1 to 1000");
        try {
            return new BenchSettings(
                    workload,
                    Endpoint.parse(endpoint),
                    new BenchSettings.Credentials(
                            credential(accessKey, "AWS_ACCESS_KEY_ID", "COFFER_ROOT_ACCESS_KEY", "--access-key"),
                            credential(secretKey, "AWS_SECRET_ACCESS_KEY", "COFFER_ROOT_SECRET_KEY", "--secret-key")),
                    region,
                    bucket,
                    size.bytes(),
                    concurrency,
                    workload == Workload.DELETE ? Duration.ZERO : warmup,
                    duration,
                    operations,
                    objects,
                    prefix,
                    verify,
                    signPayload,
                    !noKeepAlive,
                    insecure,
                    !noPrepare,
                    writePercent,
                    batch,
                    pageSize,
                    delimiter);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
        }
    }

    private String credential(@Nullable String given, String variable, String other, String option) {
        if (given != null) {
            return SecretText.strip(given);
        }
        String value = System.getenv(variable) != null ? System.getenv(variable) : System.getenv(other);
        require(value != null, "give " + option + ", or set " + variable);
        return value == null ? "" : SecretText.strip(value);
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new ParameterException(spec.commandLine(), otherwise);
        }
    }
}

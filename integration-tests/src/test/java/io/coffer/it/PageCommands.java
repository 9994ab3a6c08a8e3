package io.coffer.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.rules.Checkout;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The indented commands of a page, run by a shell one after the other, in a directory of their own and against a store on other ports than the page's. */
final class PageCommands {
    private static final String INDENT = "    ";
    private static final int TIMEOUT_MINUTES = 5;

    private final Deque<String> left = new ArrayDeque<>();
    private final Path directory;
    private final String s3;
    private final Map<String, String> environment = new HashMap<>();

    /** @param s3Port in the place of 9000; the admin interface has the next one */
    PageCommands(String page, Path directory, int s3Port, Map<String, String> variables) throws IOException {
        environment.putAll(variables);
        Files.readAllLines(Checkout.directory().resolve(page)).stream()
                .filter(line -> line.startsWith(INDENT))
                .forEach(line -> left.add(line.strip()));
        this.directory = directory;
        this.s3 = "http://127.0.0.1:" + s3Port;
        environment.put("COFFER_ADMIN", "http://127.0.0.1:" + (s3Port + 1));
        environment.put("AWS_ACCESS_KEY_ID", StoreProcess.ACCESS_KEY);
        environment.put("AWS_SECRET_ACCESS_KEY", StoreProcess.SECRET_KEY);
        environment.put("AWS_DEFAULT_REGION", "us-east-1");
        environment.put("AWS_EC2_METADATA_DISABLED", "true");
        environment.put("AWS_MAX_ATTEMPTS", "1");
    }

    /** Skips the test on a machine without the AWS CLI. */
    static void assumeAwsCli() {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(File.pathSeparator))
                        .anyMatch(path -> Files.isExecutable(Path.of(path, "aws"))),
                "the AWS CLI is not installed");
    }

    /** The variables of the page's commands. */
    Map<String, String> environment() {
        return Map.copyOf(environment);
    }

    /** Runs the next command, which must have these words in it and succeed. Returns what it printed. */
    String run(String words) throws IOException, InterruptedException {
        return run(words, "", 0);
    }

    /** The same with options behind the command, and the code that it must end with. */
    String run(String words, String options, int code) throws IOException, InterruptedException {
        String command = left.remove();
        assertThat(command).as("the page's next command").contains(words);
        String line =
                command.replace("./coffer", "'" + CofferCommand.program() + "'").replace("http://127.0.0.1:9000", s3);
        Path output = directory.resolve("output");
        ProcessBuilder builder = CofferCommand.process(List.of("sh", "-c", "exec " + line + " " + options))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().putAll(environment);
        Process process = builder.start();
        if (!process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
            process.destroyForcibly();
            throw new AssertionError(command + " doesn't end");
        }
        String printed = Files.readString(output);
        System.out.println("$ " + command + "\n" + printed);
        assertThat(process.exitValue()).as("%s:%n%s", command, printed).isEqualTo(code);
        return printed;
    }

    /** The commands that were not run yet. */
    List<String> left() {
        return List.copyOf(left);
    }
}

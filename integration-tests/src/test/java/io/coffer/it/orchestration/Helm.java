package io.coffer.it.orchestration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs Helm, and the programs around it. */
final class Helm {
    private Helm() {}

    /** Runs it in the namespace "store", with a directory as its home. */
    static String helm(Path home, Path kubeconfig, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("helm", "--namespace=store"));
        command.addAll(List.of(arguments));
        String output = run(home, Map.of("HOME", home.toString(), "KUBECONFIG", kubeconfig.toString()), command);
        assertThat(output).doesNotContain("would violate", "unknown field");
        return output;
    }

    /** @throws IOException with its output if the program fails */
    static String run(Path directory, Map<String, String> variables, List<String> command)
            throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().putAll(variables);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(output);
        }
        return output;
    }
}

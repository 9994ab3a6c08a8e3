package io.coffer.deploy.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.unit.DataSize;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The launcher's choice of memory, on imitated files of the kernel. */
final class LauncherMemoryTest {
    @TempDir
    private Path root;

    @ParameterizedTest
    @CsvSource({
        "node, 262144, max, '', 262144, 16384",
        "gateway, 24576, max, '', 8192, 1024",
        "server, 262144, 536870912, '', 512, 170",
        "dataserver, 262144, 2147483648, '', 2048, 512",
        "gateway, 2048, 536870912, 16 GiB, 16384, 2048",
        "server, 2048, max, 768MiB, 768, 256"
    })
    void theBudgetFollowsTheHostTheContainerAndTheVariable(
            String command, long hostMiB, String limit, String variable, long budgetMiB, long heapMiB)
            throws Exception {
        write("proc/meminfo", "MemTotal: " + (hostMiB << 10) + " kB");
        write("proc/self/cgroup", "0::/slice/unit");
        write("sys/fs/cgroup/slice/unit/memory.max", "max");
        write("sys/fs/cgroup/slice/memory.max", limit);

        assertThat(choose(command, variable, 0))
                .startsWith("-Dcoffer.memory=" + (budgetMiB << 20) + " -Xmx" + heapMiB + "m ");
    }

    @ParameterizedTest
    @CsvSource({"805306368, 256", "9223372036854771712, 1024"})
    void controlGroupsOfVersionOneCount(String limit, long heapMiB) throws Exception {
        write("proc/meminfo", "MemTotal: 8388608 kB");
        write("proc/self/cgroup", "5:cpu:/\n4:memory:/docker/id");
        write("sys/fs/cgroup/memory/memory.limit_in_bytes", limit);

        assertThat(choose("server", "", 0)).contains("-Xmx" + heapMiB + "m ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"4GB", "4gib", "4Gi", "1.5GiB", "0.5 GiB", "1.08 TB", "1TiB", "600MB", "999999Ki", "4294967296"})
    void theVariableIsReadLikeOtherSizes(String variable) throws Exception {
        assertThat(choose("server", variable, 0))
                .startsWith("-Dcoffer.memory=" + (DataSize.parse(variable).bytes() >> 20 << 20) + " ");
    }

    @ParameterizedTest
    @CsvSource({
        "much, not a size",
        "4, smallest budget",
        "4g, or 4GiB",
        "1.5.1GiB, not a size",
        "08GiB, not a size",
        "512MB, smallest budget",
        "-1GiB, not a size",
        "99999999999TiB, too large",
        "99999999999999999999GiB, not a size"
    })
    void aWrongBudgetIsRefused(String variable, String reason) throws Exception {
        assertThat(choose("server", variable, 2)).contains("COFFER_MEMORY", variable, reason);
    }

    /** Earlier releases took the limit from the heap, so operators have raised that for large caches. Repair's buffers follow it too. */
    @ParameterizedTest
    @CsvSource({
        "512MiB, '', 512",
        "2GiB, '', 1280",
        "2GiB, -Xmx256m, 1280",
        "2GiB, -Xmx8g -Da=b -Xmx4G, 4096",
        "2GiB, -Xmx3000m, 3000",
        "2GiB, -Xmx2097152k, 2048",
        "2GiB, -Xmx2147483648, 2048",
        "2GiB, -Xmx1.5g -Xmx08g -Xmxg, 1280"
    })
    void directMemoryIsNoSmallerThanAChosenHeap(String budget, String options, long directMiB) throws Exception {
        assertThat(choose("node", budget, options, 0)).contains("-XX:MaxDirectMemorySize=" + directMiB + "m");
    }

    @ParameterizedTest
    @CsvSource({
        "node, 4GiB, always [madvise] never, true",
        "node, 2GiB, always [madvise] never, false",
        "server, 4GiB, always [madvise] never, false",
        "node, 4GiB, always madvise [never], false"
    })
    void aLargeClusterProcessRequestsHugePages(String command, String budget, String modes, boolean requested)
            throws Exception {
        write("sys/kernel/mm/transparent_hugepage/enabled", modes);

        assertThat(choose(command, budget, 0).contains("+UseTransparentHugePages"))
                .isEqualTo(requested);
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text + "\n");
    }

    private String choose(String command, String variable, int exitCode) throws Exception {
        return choose(command, variable, "", exitCode);
    }

    private String choose(String command, String variable, String options, int exitCode) throws Exception {
        ProcessBuilder shell = new ProcessBuilder(
                "sh",
                "-euc",
                ". src/main/launcher/memory.sh; choose_memory \"$0\" \"$1\"; echo $memory_flags",
                command,
                root.toString());
        shell.environment().put("COFFER_MEMORY", variable);
        shell.environment().put("COFFER_JAVA_OPTS", options);
        Process process = shell.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
        return output;
    }
}

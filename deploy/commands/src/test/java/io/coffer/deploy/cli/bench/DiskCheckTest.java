package io.coffer.deploy.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.io.OpenMode;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.io.StorageFile;
import io.coffer.common.io.model.HardDisk;
import io.coffer.common.sim.Simulation;
import io.coffer.common.sim.SteadyTime;
import io.coffer.common.suite.Suite;
import io.coffer.deploy.cli.bench.DiskProbe.Figures;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import tools.jackson.databind.json.JsonMapper;

final class DiskCheckTest {
    private static DiskReport measure(Simulation simulation, HardDisk one, HardDisk other) throws Exception {
        return DiskCheck.measure(
                List.of(
                        new DiskProbe.Target("one", one.files().open("one", OpenMode.CREATE)),
                        new DiskProbe.Target("other", other.files().open("other", OpenMode.CREATE))),
                new DiskProbe(128 << 20, simulation),
                _ -> {});
    }

    @Test
    @Tag(Suite.STORAGE)
    @ExtendWith(SteadyTime.class)
    void theModelMeasuresAsItself(Simulation simulation) throws Exception {
        HardDisk flash = new HardDisk(simulation);
        flash.instant(true);
        DiskReport report = measure(simulation, new HardDisk(simulation), flash);
        Figures figures = report.disks().getFirst().alone();
        assertThat(List.of(figures.writeMbPerSecond(), figures.readMbPerSecond()))
                .allMatch(rate -> rate > 190 && rate <= 200);
        assertThat(List.of(figures.seekMillis(), figures.flushMillis())).allMatch(cost -> cost > 7.8 && cost < 8.3);
        assertThat(report.toText())
                .contains("other answers like flash", "is one, whose worst figure is 0.9")
                .doesNotContain("controller", "power cut");
    }

    @Test
    @Tag(Suite.STORAGE)
    @ExtendWith(SteadyTime.class)
    void aSharedBottleneckShowsOnlyTogether(Simulation simulation) throws Exception {
        HardDisk shared = new HardDisk(simulation);
        DiskReport report = measure(simulation, shared, shared);
        assertThat(report.disks()).allMatch(disk -> disk.alone().readMbPerSecond() > 190 && disk.factor() < 0.6);
        assertThat(report.toText()).contains("Check the controller");
    }

    @Test
    void aFlushThatIsTooFastIsReported() {
        Figures figures = new Figures(250, 250, 10, 0.1);
        assertThat(new JsonMapper()
                        .writeValueAsString(new DiskReport(List.of(new DiskReport.Row("a", figures, figures))).toMap()))
                .contains("\"factor\":0.8", "\"seekMillis\":10.0", "a flushes faster than a platter turns");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theScratchFileNeverHasAName(@TempDir Path directory) throws IOException {
        try (StorageFile file = RealFileSystem.at(directory).createUnnamed()) {
            file.write(ByteBuffer.allocate(7), 0);
            assertThat(file.size()).isEqualTo(7);
            assertThat(directory).isEmptyDirectory();
        }
    }

    @Test
    void unsuitableDirectoriesAreRefused(@TempDir Path directory) throws IOException {
        String path = directory.toString();
        long free = Files.getFileStore(directory).getUsableSpace();
        Consumer<String> never = step -> {
            throw new AssertionError(step);
        };
        assertThatThrownBy(() -> DiskCheck.run(List.of(path), free, never))
                .hasMessageContaining("would leave less than 10 %");
        assertThatThrownBy(() -> DiskCheck.run(List.of(path + "/none"), 0, never))
                .hasMessageContaining("none does not exist");
        assertThatThrownBy(() -> DiskCheck.run(List.of(path, path + "/."), 0, never))
                .hasMessageContaining("on the same file system");
    }

    @ParameterizedTest
    @CsvSource({
        "disks, give a directory on each disk",
        "disks none --size 1KiB, --size must be 4MiB to 64GiB for disks",
        "disks none --duration 1s, --duration does not apply to this workload"
    })
    void wrongUsageIsRefused(String line, String message) {
        BenchCommand command = new BenchCommand();
        new CommandLine(command).setCaseInsensitiveEnumValuesAllowed(true).parseArgs(line.split(" "));
        assertThatThrownBy(command::call).hasMessage(message);
    }
}

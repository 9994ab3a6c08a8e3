package io.coffer.it.sftp;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.CofferCommand;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** A store of its own that serves SFTP. */
public final class SftpStore implements AutoCloseable {
    private static final Pattern PORT = Pattern.compile("sftp://127\\.0\\.0\\.1:(\\d+)");

    /** The variable that switches SFTP on. */
    public static final Map<String, String> ON = Map.of("COFFER_SFTP_ADDRESS", "127.0.0.1:0");

    private final Path data;
    volatile StoreProcess process;
    final Store root;
    final int port;

    SftpStore(Path directory) throws IOException, InterruptedException {
        data = directory.resolve("data");
        process = StoreProcess.start(List.of(data), ON);
        root = new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
        port = portOf(process);
    }

    /** Kills the store, and starts it again on the same ports. */
    StoreProcess restart() throws IOException, InterruptedException {
        process.kill();
        process = StoreProcess.start(
                List.of(data),
                Map.of("COFFER_SFTP_ADDRESS", "127.0.0.1:" + port),
                "--s3",
                process.s3().getAuthority(),
                "--admin",
                process.admin().getAuthority());
        return process;
    }

    public static int portOf(StoreProcess process) {
        Matcher found = PORT.matcher(process.output());
        assertThat(found.find()).as(process.output()).isTrue();
        return Integer.parseInt(found.group(1));
    }

    JsonNode admin(String... arguments) throws IOException, InterruptedException {
        return CofferCommand.admin(process.admin().toString(), arguments);
    }

    @Override
    public void close() {
        root.close();
        process.close();
    }
}

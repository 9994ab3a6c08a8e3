package io.coffer.it.compare;

import io.coffer.it.FileGateway;
import io.coffer.it.StoreProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** {@code coffer share run} beside the clients, with one bucket. Unlike a {@link FileGateway}, it has the launcher's flags and no relay. */
record SmbShare(Turn turn, String bucket) {
    /** Starts the share at its first use in a turn. */
    static SmbShare of(Workload load) throws Exception {
        String program = CofferOperator.of(load.turn).program();
        Testbed.require("smbd", "Debian's package samba");
        Testbed.require("smbclient", "Debian's package smbclient");
        if (!Files.exists(Path.of("/dev/fuse"))) {
            throw new Unavailable("the machine has no /dev/fuse");
        }
        return load.turn.once("share", SmbShare.class, () -> start(load.turn, program, load.newBucket()));
    }

    private static SmbShare start(Turn turn, String program, String bucket) throws Exception {
        Path home = Files.createDirectories(turn.home().resolve("share"));
        // Samba reaches the mount as the user of the share.
        turn.testbed.run(Map.of(), "chmod o+x", turn.testbed.work(), turn.home(), home);
        turn.testbed.run(
                Map.of("COFFER_ACCESS_KEY", StoreProcess.ACCESS_KEY, "COFFER_SECRET_KEY", StoreProcess.SECRET_KEY),
                "env",
                program,
                "share",
                "add",
                "files",
                "--config=" + home + "/etc",
                "--bucket=" + bucket,
                "--endpoint=" + turn.endpoint(1),
                "--ca-file=" + turn.testbed.certificate(),
                "--smb-user=" + FileGateway.USER);
        String script = """
                mount -t tmpfs none /run
                mkdir /run/samba
                exec "$0" share run --config "$1/etc" --state "$1/state"
                """;
        Path log = home.resolve("log");
        turn.launchBeside(Map.of(), List.of("unshare", "--mount", "sh", "-ec", script, program, home.toString()), log);
        turn.await("the share is ready", () -> Files.readString(log).contains("ready: shares"));
        turn.testbed.run(
                Map.of("PASSWD", FileGateway.PASSWORD),
                "sh -c",
                "printf '%s\\n' $PASSWD $PASSWD | smbpasswd -s -c \"$0\" -a " + FileGateway.USER,
                home + "/state/smb.conf");
        return new SmbShare(turn, bucket);
    }

    /** A share shows the changes of S3 only after some seconds. */
    void awaitFolder(String name) throws IOException {
        turn.await("the share shows " + name, () -> {
            run("cd " + name);
            return true;
        });
    }

    Turn.Cost time(String commands) throws Exception {
        return turn.time(() -> run("prompt; recurse; " + commands));
    }

    private void run(String commands) throws IOException, InterruptedException {
        turn.testbed.run(
                Map.of("PASSWD", FileGateway.PASSWORD),
                "smbclient //127.0.0.1/files -p 445 -t 120 --use-kerberos=off -U " + FileGateway.USER + " -s",
                turn.home() + "/share/state/smb.conf",
                "-c",
                commands);
    }
}

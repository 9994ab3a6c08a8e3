package io.coffer.deploy.cli.setup;

import io.coffer.common.config.ConfigException;
import io.coffer.common.io.GivenFile;
import io.coffer.common.unit.DataSize;
import io.coffer.deploy.share.Daemon;
import io.coffer.deploy.share.Domain;
import io.coffer.deploy.share.ShareConfig;
import io.coffer.deploy.share.StateDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The shares of a host: their files, their checks, and the service {@code coffer-share}. */
final class ShareHost {
    private static final String UNIT = "coffer-share.service";
    private static final DataSize MIN_SPOOL = DataSize.ofGiB(10);

    private final Machine machine;
    private final Path directory;
    private final boolean managesService;
    private final Dialogue dialogue;

    /** @param directory null for that of the service */
    ShareHost(Machine machine, @Nullable Path directory, Dialogue dialogue) {
        this.machine = machine;
        this.directory = directory == null ? machine.path("/etc/coffer-share") : directory.toAbsolutePath();
        this.managesService = directory == null;
        this.dialogue = dialogue;
    }

    DomainMembership membership() {
        return new DomainMembership(machine, directory, dialogue);
    }

    Optional<Domain> domain() throws ConfigException {
        return Domain.load(directory);
    }

    Map<String, ShareConfig> requireShares() throws IOException, ConfigException {
        Map<String, ShareConfig> shares = ShareConfig.loadAll(directory);
        if (shares.isEmpty()) {
            throw new IllegalArgumentException(
                    "there is no share in " + directory + ": add one with 'coffer share add'");
        }
        return shares;
    }

    /** A replaced share keeps its id, and with it the handles of its clients. A new one gets a random id, so it inherits none. */
    int exportId(String name, boolean replace) throws SetupException, IOException, ConfigException {
        Map<String, ShareConfig> shares = ShareConfig.loadAll(directory);
        ShareConfig existing = shares.get(name);
        if (existing != null && !replace) {
            throw new SetupException("the share " + name + " exists: add --replace to change it");
        }
        return existing != null
                ? existing.exportId()
                : new SecureRandom()
                        .ints(1, ShareConfig.MAX_EXPORT_ID + 1)
                        .filter(id -> shares.values().stream().noneMatch(share -> share.exportId() == id))
                        .findFirst()
                        .orElseThrow();
    }

    void add(String name, ShareConfig share) throws SetupException, ConfigException, IOException, InterruptedException {
        Path file = ShareConfig.file(directory, name);
        boolean piped = GivenFile.isPipe(share.caFile());
        String yaml = (piped ? share.withCaFile(copyOfAuthority(name).toString()) : share).yaml();
        if (managesService
                && !machine.programs()
                        .run("systemctl", "show", "--property=LoadState", "--value", UNIT)
                        .equals("loaded")) {
            throw new SetupException(
                    "the unit " + UNIT + " is missing: install the package, as in docs/deploy/install.md");
        }
        if (!(checkHost(List.of(share)) && checkShare(name, share))) {
            throw new SetupException("a check has failed; nothing was changed");
        }
        dialogue.change("Writing " + file);
        if (piped) {
            HostFiles.write(
                    copyOfAuthority(name),
                    new String(GivenFile.pem(share.caFile()), StandardCharsets.UTF_8),
                    "rw-------");
        }
        HostFiles.write(file, yaml, "rw-------");
        restartService();
    }

    /** The path of a copy of the share's CA file. The original may be a pipe, which the service cannot read again. */
    private Path copyOfAuthority(String name) {
        return Path.of(ShareConfig.file(directory, name).toAbsolutePath() + ".pem");
    }

    void remove(String name) throws SetupException, ConfigException, IOException, InterruptedException {
        Path file = ShareConfig.file(directory, name);
        if (Files.notExists(file)) {
            throw new SetupException("there is no share " + name + " in " + directory);
        }
        dialogue.change("Removing " + file);
        Files.delete(file);
        Files.deleteIfExists(copyOfAuthority(name));
        if (managesService && ShareConfig.loadAll(directory).isEmpty()) {
            dialogue.change("Stopping and disabling " + UNIT);
            machine.programs().run("systemctl", "disable", "--now", UNIT);
        } else {
            restartService();
        }
    }

    private void restartService() throws SetupException, InterruptedException {
        if (!managesService) {
            dialogue.say("The change takes effect with the next start of 'coffer share run'.");
            return;
        }
        dialogue.change("Starting " + UNIT);
        machine.programs().run("systemctl", "enable", UNIT);
        if (machine.programs().attempt(List.of("systemctl", "restart", UNIT)).exitCode() != 0) {
            String log = machine.programs()
                    .attempt(List.of("journalctl", "--unit", UNIT, "--lines", "12", "--output", "cat", "--no-pager"))
                    .output();
            throw new SetupException(
                    UNIT + " has failed, and keeps trying to start. Its log ends with:\n" + log.strip());
        }
    }

    /** Returns whether everything works. */
    boolean check(StateDirectory state) throws ConfigException, IOException, InterruptedException {
        Map<String, ShareConfig> shares = requireShares();
        boolean works = checkHost(shares.values());
        for (Map.Entry<String, ShareConfig> share : shares.entrySet()) {
            works &= checkShare(share.getKey(), share.getValue());
            Path file = ShareConfig.file(directory, share.getKey());
            if (!PosixFilePermissions.toString(Files.getPosixFilePermissions(file))
                    .endsWith("------")) {
                works = dialogue.failed(
                        "share", file + " contains a secret key, and others have access to it: run chmod 600");
            }
        }
        for (Daemon daemon : Daemon.neededBy(shares.values())) {
            if (daemon.problems().isEmpty()) {
                dialogue.passed("server", daemon.program + " takes connections");
            } else {
                works = dialogue.failed(
                        "server", daemon.program + " takes no connections: see 'journalctl -u coffer-share'");
            }
        }
        Optional<Domain> domain = domain();
        if (domain.isPresent() && Daemon.neededBy(shares.values()).contains(Daemon.WINBIND)) {
            works &= membership().check(domain.get());
        }
        // The first start creates the directory.
        Path existing = state.path();
        while (!Files.exists(existing)) {
            existing = existing.resolve("..").normalize();
        }
        DataSize space = DataSize.ofBytes(existing.toFile().getUsableSpace());
        String room = state.path() + " has " + space.rounded() + " free for the files that are being written";
        if (space.compareTo(MIN_SPOOL) < 0) {
            dialogue.warn("space", room + ", and should have " + MIN_SPOOL);
        } else {
            dialogue.passed("space", room);
        }
        return checkPasswords(shares.values(), state) && works;
    }

    private boolean checkHost(Collection<ShareConfig> shares) throws IOException, InterruptedException {
        boolean works = !Daemon.neededBy(shares).contains(Daemon.WINBIND)
                || membership().checkHost();
        for (Daemon daemon : Daemon.neededBy(shares)) {
            Programs.Result version = machine.programs().attempt(List.of(daemon.program, daemon.versionOption));
            if (version.exitCode() == 0) {
                dialogue.passed(
                        "host",
                        daemon.program + ": "
                                + version.output().lines().findFirst().orElse(""));
            } else {
                works = dialogue.failed("host", daemon.program + " is missing: install " + daemon.packages);
            }
        }
        if (Daemon.neededBy(shares).contains(Daemon.GANESHA) && !hasLibrary("ganesha/libfsalvfs.so")) {
            works = dialogue.failed("host", "Ganesha cannot export a file system: install nfs-ganesha-vfs");
        }
        if (!hasLibrary("libfuse3.so.3") && !hasLibrary("libfuse3.so.4")) {
            works = dialogue.failed("host", "libfuse 3 is missing: install fuse3");
        }
        return Files.exists(machine.path("/dev/fuse"))
                ? works
                : dialogue.failed("host", "/dev/fuse is missing: load the kernel module fuse");
    }

    private boolean hasLibrary(String file) {
        return Stream.of("lib", "lib64", "lib/x86_64-linux-gnu", "lib/aarch64-linux-gnu")
                .flatMap(folder -> Stream.of("/usr/" + folder, "/usr/local/" + folder))
                .anyMatch(folder -> Files.exists(machine.path(folder + "/" + file)));
    }

    private boolean checkShare(String name, ShareConfig share) throws ConfigException, InterruptedException {
        boolean works = true;
        for (String user : share.smbUsers()) {
            Programs.Result id = machine.programs().attempt(List.of("id", "-u", user));
            if (id.exitCode() != 0) {
                works = dialogue.failed(
                        "user",
                        "this host has no user " + user + ": run 'useradd --system --shell /usr/sbin/nologin " + user
                                + "'");
            } else if (id.output().strip().equals("0")) {
                works = dialogue.failed("user", user + " is the superuser, and must not be an SMB user");
            }
        }
        try {
            if (managesService
                    && !share.caFile().isEmpty()
                    && !GivenFile.isPipe(share.caFile())
                    && machine.hidesFromServices(Path.of(share.caFile()))) {
                return dialogue.failed(
                        "share",
                        "%s: copy %s to a place such as /etc/ssl, because %s"
                                .formatted(name, share.caFile(), Machine.HIDDEN_REASON));
            }
            share.probe(name, domain());
        } catch (IOException e) {
            return dialogue.failed("share", name + ": " + e.getMessage());
        }
        String clients = share.domain()
                .map(realm -> "users of " + realm + "; their own rights are not checked")
                .orElse("SMB users " + share.smbUsers() + ", NFS clients " + share.nfsClients());
        dialogue.passed(
                "share", "%s: %s, %s, %s".formatted(name, share, share.readOnly() ? "read-only" : "writable", clients));
        return works;
    }

    private boolean checkPasswords(Collection<ShareConfig> shares, StateDirectory state) throws InterruptedException {
        List<String> users = shares.stream()
                .flatMap(share -> share.smbUsers().stream())
                .distinct()
                .toList();
        String configuration = state.sambaConfiguration().toString();
        boolean works = true;
        for (String user : users) {
            if (machine.programs()
                            .attempt(List.of("pdbedit", "--configfile", configuration, "--user", user))
                            .exitCode()
                    != 0) {
                works = dialogue.failed(
                        "user",
                        user + " has no SMB password: run 'smbpasswd -c " + configuration + " -a " + user + "'");
            }
        }
        return works;
    }
}

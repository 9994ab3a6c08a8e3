package io.coffer.it.model;

import io.coffer.common.io.RealFileSystem;
import io.coffer.it.ClusterProcesses;
import io.coffer.it.CofferCommand;
import io.coffer.it.LoopFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The two forms of the store under test. Both have four disks of the default class. */
enum Deployment {
    SINGLE(199) {
        @Override
        void start(Site site, Path directory, Map<String, String> environment, Upgrade upgrade)
                throws IOException, InterruptedException {
            Host host = addServer(
                    site,
                    directory,
                    DISKS,
                    with(
                            with(with(environment, "COFFER_MEMORY", "512MiB"), "COFFER_STORAGE_PROTECTION", PROTECTION),
                            "COFFER_STORAGE_PACK_AFTER",
                            PACK_AFTER));
            upgrade.found(host);
            host.start();
        }

        @Override
        String restore(Site site, List<String> source) throws IOException, InterruptedException {
            Host host = site.hosts.getFirst();
            host.kill();
            List<String> words = new ArrayList<>(source);
            for (LoopFileSystem disk : host.disks) {
                RealFileSystem.at(disk.root()).deleteRecursively("store/meta");
                words.add(disk.root().resolve("store").toString());
            }
            String report = CofferCommand.run(host.environment, words.toArray(String[]::new));
            host.start();
            return report;
        }
    },

    /** Four processes of {@code coffer node}, each with its metadata and its chunks on one disk, and a second disk for {@link Flash}. */
    CLUSTER(47) {
        @Override
        void start(Site site, Path directory, Map<String, String> common, Upgrade upgrade)
                throws IOException, InterruptedException {
            Map<String, String> usual = with(common, "COFFER_PACK_AFTER", PACK_AFTER);
            // All nodes begin by reading from unencrypted lanes, and half of them drop these settings at their first
            // restart.
            Map<String, String> environment =
                    with(with(usual, "COFFER_READ_FILES", "false"), "COFFER_NODE_TRUSTED_NETWORKS", "127.0.0.0/8");
            int port = ClusterProcesses.freeRow(2 * DISKS);
            for (int i = 0; i < DISKS; i++) {
                Host host =
                        new Host(directory.resolve("node-" + (i + 1)), port + 2 * i, i % 2 == 0 ? environment : usual);
                site.hosts.add(host);
                Path disk = host.addDisk();
                for (String name : List.of("data", "disk-1")) {
                    Files.createSymbolicLink(host.directory.resolve(name), Files.createDirectory(disk.resolve(name)));
                }
                host.runs(List.of("node", "--config", config(host)));
            }
            try {
                CofferCommand.run(
                        environment,
                        "cluster",
                        "start",
                        "--dir=" + directory,
                        "--s3-port=" + port,
                        "--nodes=" + DISKS,
                        "--protection=" + PROTECTION);
            } finally {
                for (Host host : site.hosts) {
                    host.takeOver();
                }
            }
            for (Host host : site.hosts) {
                Path second = Files.createDirectory(host.addDisk().resolve(Flash.DIRECTORY));
                Path file = Path.of(config(host));
                Files.writeString(file, Files.readString(file).replace("/disk-1\"]", "/disk-1\", \"" + second + "\"]"));
                host.kill();
                host.launch();
            }
            site.hosts.forEach(Host::awaitReady);
        }

        /** The first node gets the metadata, and the others go on without their metaservers. */
        @Override
        String restore(Site site, List<String> source) throws IOException, InterruptedException {
            site.hosts.forEach(Host::kill);
            Host first = site.hosts.getFirst();
            for (Host host : site.hosts) {
                RealFileSystem.at(host.disks.getFirst().root()).deleteRecursively("data/metaserver");
                host.environment.put(ROLES, "dataserver");
                host.launch();
            }
            first.environment.remove(ROLES);
            List<String> words = new ArrayList<>(source);
            words.addAll(List.of("--node", "--config", config(first)));
            String report = CofferCommand.run(first.environment, words.toArray(String[]::new));
            for (Host host : site.hosts) {
                host.environment.replace(ROLES, "gateway,dataserver");
                host.kill();
                host.launch();
            }
            site.hosts.forEach(Host::awaitReady);
            return report;
        }
    };

    static final int DISKS = 4;
    private static final String PROTECTION = "replica-3";

    /** It also sets the pause between the sweeps of the job, which follows the monotonic clock. */
    private static final String PACK_AFTER = "10s";

    static final String ROLES = "COFFER_ROLES";

    /** It is added to every seed, so that the short runs of the two forms differ. */
    final long firstSeed;

    Deployment(long firstSeed) {
        this.firstSeed = firstSeed;
    }

    /** Makes the hosts of an empty site, and returns when they are ready. */
    abstract void start(Site site, Path directory, Map<String, String> environment, Upgrade upgrade)
            throws IOException, InterruptedException;

    /**
     * Destroys all metadata, restores them and starts the site again.
     *
     * @param source the command {@code restore} with the words that name the backup
     * @return the output of that command
     */
    abstract String restore(Site site, List<String> source) throws IOException, InterruptedException;

    static String config(Host host) {
        return host.directory.resolve("config.yaml").toString();
    }

    /** Gives a site one host with {@code coffer server}, without starting it. */
    static Host addServer(Site site, Path directory, int disks, Map<String, String> environment) throws IOException {
        int port = ClusterProcesses.freeRow(2);
        Host host = new Host(directory, port, environment);
        site.hosts.add(host);
        List<String> words =
                new ArrayList<>(List.of("server", "--s3=127.0.0.1:" + port, "--admin=127.0.0.1:" + (port + 1)));
        for (int i = 0; i < disks; i++) {
            words.add(host.addDisk().resolve("store").toString());
        }
        host.runs(words);
        return host;
    }

    private static Map<String, String> with(Map<String, String> environment, String variable, String value) {
        Map<String, String> all = new HashMap<>(environment);
        all.put(variable, value);
        return all;
    }
}

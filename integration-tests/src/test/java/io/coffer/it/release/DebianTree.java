package io.coffer.it.release;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files of a minimal Debian with systemd and without Java. They are downloaded once into the user's cache, and never changed. */
final class DebianTree {
    private static final String RELEASE = "bookworm";
    private static final String PACKAGES =
            "systemd,systemd-sysv,dbus,curl,ca-certificates,iproute2,python3,sudo,xfsprogs,procps,openssl";

    private DebianTree() {}

    /** @param additions further packages to install */
    static synchronized Path get(String... additions) throws IOException, InterruptedException {
        String packages =
                Stream.concat(Stream.of(PACKAGES), Stream.of(additions)).collect(Collectors.joining(","));
        String caches = System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache");
        Path cache = Files.createDirectories(Path.of(caches, "coffer", "debian"));
        Path tree = cache.resolve("%s-%08x".formatted(RELEASE, packages.hashCode()));
        try (FileChannel lock =
                FileChannel.open(cache.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            if (!Files.exists(tree)) {
                Release.run(cache, Map.of(), "rm", "-rf", "--one-file-system", "partial");
                Release.run(
                        cache,
                        Map.of(),
                        "unshare",
                        "--mount",
                        "debootstrap",
                        "--variant=minbase",
                        "--include=" + packages,
                        RELEASE,
                        "partial");
                Files.move(cache.resolve("partial"), tree);
            }
        }
        return tree;
    }
}

package io.coffer.deploy.cli.setup;

import io.coffer.common.cluster.Node;
import io.coffer.common.config.ConfigException;
import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that answer the questions about a host, directly or through a file. */
final class AnswerOptions {
    @Option(
            names = "--answers",
            paramLabel = "FILE",
            description = "Read the answers from a YAML file instead of asking. Options override it.")
    private @Nullable String answerFile;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "The host's name in the cluster. Default: its short host name")
    private String name = "";

    @Option(
            names = "--address",
            paramLabel = "HOST",
            description =
                    "The name or address at which other hosts reach this one. Default: its host name, or its only address")
    private String address = "";

    @Option(
            names = "--location",
            paramLabel = "SITE/RACK/HOST",
            description = "The host's failure domains. Default: site-1/rack-1/NAME")
    private String location = "";

    @Option(
            names = "--roles",
            paramLabel = "ROLE",
            split = ",",
            description = "The roles to run. Default: gateway and dataserver, and metaserver on the first five hosts")
    private List<Node.Role> roles = new ArrayList<>();

    @Option(
            names = "--disk",
            paramLabel = "DIRECTORY",
            split = ",",
            description = "An empty directory to use as a disk. Default: the empty file systems below /disks")
    private List<String> disks = new ArrayList<>();

    @Option(
            names = "--port",
            paramLabel = "NAME=NUMBER",
            description = "Change the port s3, console, rpc, raft, chunks, metaserver-admin or dataserver-admin.")
    private Map<String, Integer> ports = new HashMap<>();

    boolean hasFile() {
        return answerFile != null;
    }

    Answers read(NewDisks given) throws ConfigException {
        Answers file = answerFile == null
                ? new Answers()
                : ConfigLoader.load(Answers.class, ConfigSource.ofFile(answerFile, Map.of(), Set.of()));
        return new Answers(
                name.isEmpty() ? file.name() : name,
                address.isEmpty() ? file.address() : address,
                location.isEmpty() ? file.location() : location,
                roles.isEmpty() ? file.roles() : roles,
                disks.isEmpty() ? file.disks() : disks,
                given.format.isEmpty() ? file.format() : given.format,
                given.wipe.isEmpty() ? file.wipe() : given.wipe,
                given.classes.isEmpty() ? file.diskClasses() : given.classes,
                file.hosts(),
                file.protection(),
                file.sharedAddresses(),
                file.sharedName(),
                file.listen(),
                file.ports().with(ports));
    }
}

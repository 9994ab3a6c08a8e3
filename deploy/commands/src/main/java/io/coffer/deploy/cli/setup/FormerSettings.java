package io.coffer.deploy.cli.setup;

import io.coffer.common.config.HostPort;
import io.coffer.common.metadata.cluster.HostConfigurations;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.role.EncryptionRoots;
import io.coffer.gateway.core.audit.Redaction;
import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The settings that a reinstalled host gets back. Secrets and files were only on the host, so the settings that need them are named and left out. */
final class FormerSettings {
    private static final String ROOT_KEY_FILE = "encryption.root-key-file";
    private static final String NO_KEY = "none";
    private static final Pattern FILES = Pattern.compile(
            ".*-files?|.*\\.(certificate|dns-hook)|declared-state|index-directory|(tls|cache|audit\\.file)\\.directory");
    private static final Pattern ITEM = Pattern.compile("(.+)\\[(\\d+)]");

    private final SortedMap<String, String> values = new TreeMap<>();
    private final SortedSet<String> leftOut = new TreeSet<>();
    private final Map<String, Integer> ports = new HashMap<>();

    /** The former listen addresses by section: those that are kept, and in the next field those that this host no longer has. */
    private final SortedMap<String, String> bound = new TreeMap<>();

    private final SortedMap<String, String> widened = new TreeMap<>();
    private final Set<String> rootKeys = new TreeSet<>();
    private boolean needsRootKey;
    private String rootKey = "";

    private FormerSettings() {}

    static FormerSettings of(HostConfigurations host, Machine machine) {
        FormerSettings settings = new FormerSettings();
        SortedMap<String, Optional<String>> all = new TreeMap<>();
        host.byLocation().values().forEach(one -> all.putAll(one));
        for (String section : List.of("s3", "admin")) {
            Optional<String> address = all.remove(section + ".address");
            if (address != null && address.isPresent()) {
                settings.listen(section, HostPort.parse(address.get()), machine);
            }
        }
        // The set-up writes these keys itself. Only an operator's own certificate is reported as left out.
        all.remove("tls.enabled");
        all.remove("tls.key");
        Stream.ofNullable(all.remove("tls.certificate"))
                .flatMap(Optional::stream)
                .filter(file -> !file.endsWith("/" + NodeIdentity.FILE))
                .forEach(_ -> settings.leftOut.add("tls.certificate"));
        settings.needsRootKey = all.remove("encryption.root-key") != null;
        all.forEach((key, value) -> {
            if (value.isPresent() && (!FILES.matcher(key).matches() || exist(value.get(), machine))) {
                settings.values.put(key, value.get());
            } else if (key.equals(ROOT_KEY_FILE)) {
                settings.needsRootKey = true;
            } else {
                // The other keys of a server, such as those of alarms.email, are useless without its password.
                settings.leftOut.add(
                        key.indexOf('.') < key.lastIndexOf('.') ? key.substring(0, key.lastIndexOf('.')) : key);
            }
        });
        settings.values
                .keySet()
                .removeIf(key -> settings.leftOut.stream().anyMatch(section -> key.startsWith(section + ".")));
        host.rootKeys().stream().filter(name -> name.startsWith("key:")).forEach(settings.rootKeys::add);
        return settings;
    }

    /** Restores the port of a section. A port that was bound to one address stays bound to it if this host has that address. */
    private void listen(String section, HostPort former, Machine machine) {
        ports.put(section.equals("s3") ? "s3" : "console", former.port());
        InetAddress address = former.resolve().getAddress();
        if (address != null && address.isAnyLocalAddress()) {
            return;
        }
        try {
            if (address != null
                    && (address.isLoopbackAddress()
                            || machine.addresses().list().contains(address))) {
                bound.put(section, former.host());
                return;
            }
        } catch (SocketException e) {
            // The address then counts as missing, and a later warning names it.
        }
        widened.put(section, former.host());
    }

    /** Whether the console keeps an address of its own, at which the host's name may not reach it. */
    boolean bindsConsole() {
        return bound.containsKey("admin");
    }

    private static boolean exist(String files, Machine machine) {
        return Stream.of(files.split(", ", -1))
                .allMatch(file -> file.isEmpty() || file.startsWith("/") && Files.exists(machine.path(file)));
    }

    /** Returns the given ports, with the host's former S3 and console ports in place of the defaults. */
    Answers.PortNumbers over(Answers.PortNumbers given) {
        Answers.PortNumbers usual = new Answers.PortNumbers();
        Map<String, Integer> changes = new HashMap<>(ports);
        changes.keySet()
                .removeIf(port -> port.equals("s3") ? given.s3() != usual.s3() : given.console() != usual.console());
        return given.with(changes);
    }

    void show(Dialogue dialogue) {
        if (!values.isEmpty()) {
            dialogue.say("Settings that return from the former host. After a break-in, check them.");
            values.forEach((key, value) -> {
                dialogue.document().withObjectProperty("settings").put(key, value);
                dialogue.say("  " + key + ": " + Redaction.forLog(value, value.length()));
            });
        }
        bound.forEach(
                (section, host) -> dialogue.say("As before, " + section + ".address is bound only to " + host + "."));
        widened.forEach((section, host) -> dialogue.warn(
                "settings",
                section + ".address was bound only to " + host
                        + ", which this host lacks, so it will be open on other networks:"
                        + " add that address first, or give 'listen' in a file for --answers"));
        if (!leftOut.isEmpty()) {
            dialogue.warn(
                    "settings",
                    "these need a secret or a file that only the former host had, so add them to node.yaml yourself: "
                            + String.join(", ", leftOut));
        }
    }

    /** @param given the option's file; empty to ask for one */
    void askForRootKey(String given, Dialogue dialogue) throws SetupException, IOException {
        if (!needsRootKey && given.isEmpty()) {
            return;
        }
        rootKey = dialogue.ask(given, "File with the encryption key, or '" + NO_KEY + "' if it is lost", "", file -> {
            if (file.isEmpty()) {
                throw new SetupException(
                        "this host had an encryption key, which no backup contains: give its file with --encryption-key-file, or '"
                                + NO_KEY + "' there if it is lost");
            }
            return file.equals(NO_KEY) ? "" : checked(file);
        });
        if (rootKey.isEmpty()) {
            dialogue.warn(
                    "settings",
                    "without its encryption key, this host cannot serve the objects under that key, and its log says how uploads can continue");
        }
    }

    private String checked(String file) throws SetupException {
        try {
            String text = EncryptionRoots.content(file);
            String name = EncryptionRoots.local(file, text, new SecureRandom()).name();
            if (!rootKeys.isEmpty() && !rootKeys.contains(name)) {
                throw new SetupException(file + " is not the encryption key of this cluster's encrypted objects");
            }
            return text;
        } catch (IOException | StartException e) {
            throw new SetupException("can't use the encryption key in " + file + ": " + e.getMessage());
        }
    }

    /** The encryption key; empty unless the operator has given one. */
    String rootKey() {
        return rootKey;
    }

    /** Adds the settings to the text of a new configuration. JSON is also YAML, and quotes every value. */
    String addTo(String yaml, Path rootKeyFile) {
        ObjectNode tree = JsonNodeFactory.instance.objectNode();
        values.forEach((key, value) -> put(tree, key, value));
        if (!rootKey.isEmpty()) {
            put(tree, ROOT_KEY_FILE, rootKeyFile.toString());
        }
        String text = yaml;
        for (Map.Entry<String, String> port : bound.entrySet()) {
            text = Pattern.compile("(\n" + port.getKey() + ":\n  address: \")(.*)\"")
                    .matcher(text)
                    .replaceFirst(line -> "$1"
                            + Matcher.quoteReplacement(new HostPort(
                                            port.getValue(),
                                            HostPort.parse(line.group(2)).port())
                                    + "\""));
        }
        for (Map.Entry<String, JsonNode> top : tree.properties()) {
            String heading = "\n" + top.getKey() + ":\n";
            String lines = top.getValue()
                    .propertyStream()
                    .map(inner -> "  " + inner.getKey() + ": " + inner.getValue() + "\n")
                    .collect(Collectors.joining());
            if (!top.getValue().isObject()) {
                text += top.getKey() + ": " + top.getValue() + "\n";
            } else {
                text = text.contains(heading)
                        ? text.replace(heading, heading + lines)
                        : text + heading.substring(1) + lines;
            }
        }
        return text;
    }

    private static void put(ObjectNode section, String key, String value) {
        int dot = key.indexOf('.');
        if (dot < 0) {
            section.put(key, value);
            return;
        }
        Matcher item = ITEM.matcher(key.substring(0, dot));
        ObjectNode inner = item.matches()
                ? section.withObject("/" + item.group(1) + "/" + item.group(2))
                : section.withObjectProperty(key.substring(0, dot));
        put(inner, key.substring(dot + 1), value);
    }

    /** Leaves only the bounds of locks and the encryption key, for settings that this release does not accept without those that were left out. */
    void keepEssentials(String reason, Dialogue dialogue) {
        values.keySet().removeIf(key -> !key.startsWith("locks.") && !key.equals(ROOT_KEY_FILE));
        dialogue.warn(
                "settings",
                "only the bounds of locks and the encryption key return, so add the others to node.yaml yourself: "
                        + reason);
    }
}

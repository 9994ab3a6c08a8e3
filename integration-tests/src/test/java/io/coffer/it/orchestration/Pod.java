package io.coffer.it.orchestration;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.CofferCommand;
import io.coffer.it.identity.KubernetesApi;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Runs a pod as a kubelet would, from its specification alone. Each container has a read-only root with the pod's volumes, a user id without a
 * name, and the variables that Kubernetes sets for services. The image is this checkout.
 */
final class Pod implements AutoCloseable {
    static final int USER = 1_000_620_000;

    private static final Pattern REFERENCE = Pattern.compile("\\$\\((\\w+)\\)");

    /** Arguments: the root, triples of a source, its place and its propagation, "--", and the command. The mounts end with the process. */
    private static final String ENTER = """
            root=$1; shift
            mount --bind "$root" "$root"
            while [ "$1" != -- ]; do
              [ -e "$root$2" ] || mkdir -p "$root$2"
              mount --rbind --make-$3 "$1" "$root$2"; shift 3
            done; shift
            mount -o remount,bind,ro "$root"
            exec chroot --userspec=%d:0 "$root" "$@"
            """.formatted(USER);

    /**
     * The surroundings of a pod.
     *
     * @param enter the prefix of a command that runs in its network namespace
     * @param hosts the file that stands in for the cluster's DNS
     * @param claims the directory that has a directory for each persistent volume
     * @param directory an empty directory for everything that ends with the pod
     */
    record Place(String address, List<String> enter, Path hosts, Path claims, Path directory) {}

    private final KubernetesApi api;
    private final JsonNode labels;
    private final JsonNode spec;
    private final String name;
    private final String namespace;
    private final Place place;
    private final HttpClient http;
    private final Map<String, Path> volumes = new LinkedHashMap<>();
    private final List<Process> processes = new CopyOnWriteArrayList<>();
    private final Thread kubelet;
    private final AtomicInteger serverStarts = new AtomicInteger();
    private volatile boolean terminating;

    /** @param pod the object as the API server has admitted it */
    Pod(KubernetesApi api, JsonNode pod, Place place, HttpClient http) throws Exception {
        this.api = api;
        this.labels = pod.at("/metadata/labels");
        this.spec = pod.path("spec");
        this.name = pod.at("/metadata/name").asString();
        this.namespace = pod.at("/metadata/namespace").asString();
        this.place = place;
        this.http = http;
        Files.createFile(place.directory().resolve("log"));
        for (JsonNode volume : spec.path("volumes")) {
            volumes.put(volume.path("name").asString(), makeVolume(volume));
        }
        this.kubelet = Thread.ofPlatform().start(this::run);
    }

    private Path makeVolume(JsonNode volume) throws Exception {
        Path directory = volume.has("persistentVolumeClaim")
                ? place.claims()
                        .resolve(volume.at("/persistentVolumeClaim/claimName").asString())
                : place.directory().resolve(volume.path("name").asString());
        if (volume.has("persistentVolumeClaim") && Files.exists(directory)) {
            // A kubelet leaves a used volume as it is, and a hostPath too.
            return directory;
        }
        Files.createDirectories(directory);
        // As fsGroup does, this leaves root as the owner.
        Files.setAttribute(directory, "unix:mode", 02770);
        if (volume.has("persistentVolumeClaim")) {
            Files.setAttribute(Files.createDirectories(directory.resolve("lost+found")), "unix:mode", 0700);
        } else if (volume.has("secret")) {
            for (Map.Entry<String, JsonNode> file :
                    secret(volume.at("/secret/secretName").asString()).properties()) {
                Files.writeString(directory.resolve(file.getKey()), decode(file.getValue()));
            }
        } else if (volume.has("projected")) {
            JsonNode sources = volume.at("/projected/sources");
            String token = api.token(namespace, spec.path("serviceAccountName").asString(), "[]");
            Files.writeString(
                    directory.resolve(sources.at("/0/serviceAccountToken/path").asString()), token);
            Files.copy(
                    api.authority(),
                    directory.resolve(sources.at("/1/configMap/items/0/path").asString()));
            Files.writeString(
                    directory.resolve(sources.at("/2/downwardAPI/items/0/path").asString()), namespace);
        }
        return directory;
    }

    /** A kubelet gives a running pod the new content of its secrets. */
    void refreshSecrets() throws Exception {
        for (JsonNode volume : spec.path("volumes")) {
            if (volume.has("secret")) {
                makeVolume(volume);
            }
        }
    }

    private JsonNode secret(String secret) throws IOException, InterruptedException {
        return api.get("/api/v1/namespaces/" + namespace + "/secrets/" + secret).path("data");
    }

    static String decode(JsonNode value) {
        return new String(Base64.getDecoder().decode(value.asString()), StandardCharsets.UTF_8);
    }

    /** A server that fails is restarted, but a failed init container is not, so that the test sees it. */
    private void run() {
        try {
            JsonNode init = spec.at("/initContainers/0");
            boolean prepared = start(init, init.path("command")).waitFor() == 0;
            while (prepared && !terminating) {
                serverStarts.incrementAndGet();
                int code = start(server(), server().path("command")).waitFor();
                System.out.println(name + " has exited with " + code);
                prepared = code != 2;
            }
        } catch (IOException | InterruptedException e) {
            System.out.println(name + " ends: " + e);
        }
    }

    private JsonNode server() {
        return spec.at("/containers/0");
    }

    private Process start(JsonNode container, JsonNode command) throws IOException, InterruptedException {
        return start(
                container,
                command.valueStream().map(JsonNode::asString).toList(),
                place.directory().resolve("log"));
    }

    /** Runs a command as {@code kubectl exec} does, and returns its output. */
    String exec(String... command) throws IOException, InterruptedException {
        Path output = Files.createTempFile(place.directory(), "exec", "");
        if (start(server(), List.of(command), output).waitFor() != 0) {
            throw new IOException(Files.readString(output));
        }
        return Files.readString(output);
    }

    private synchronized Process start(JsonNode container, List<String> command, Path output)
            throws IOException, InterruptedException {
        Path root = makeRoot();
        List<String> words = new ArrayList<>(place.enter());
        words.addAll(List.of(
                "setsid", "unshare", "--mount", "--propagation=slave", "sh", "-ec", ENTER, "sh", root.toString()));
        words.addAll(List.of(place.hosts().toString(), "/etc/hosts", "rprivate"));
        for (JsonNode mount : container.path("volumeMounts")) {
            String path = mount.path("mountPath").asString();
            Path source = Path.of(
                    String.valueOf(volumes.get(mount.path("name").asString())),
                    mount.path("subPath").asString(""));
            Path target = Path.of(root + path);
            if (Files.isRegularFile(source)) {
                Files.createDirectories(target.getParent());
                Files.createFile(target);
            } else {
                Files.createDirectories(target);
            }
            boolean follows = mount.path("mountPropagation").asString("").equals("HostToContainer");
            words.addAll(List.of(source.toString(), path, follows ? "rslave" : "rprivate"));
        }
        // These come last, because the volume at /tmp would hide a checkout there.
        String checkout = CofferCommand.program().getParent().toString();
        for (String shared : List.of("/usr", "/proc", "/dev", checkout, System.getProperty("java.home"))) {
            words.addAll(List.of(shared, shared, "rprivate"));
        }
        words.add("--");
        Map<String, String> variables = variables(container);
        command.forEach(word -> words.add(expand(word, variables)));
        ProcessBuilder builder = new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
        builder.environment().clear();
        builder.environment().putAll(variables);
        Process process = builder.start();
        processes.add(process);
        return process;
    }

    private Path makeRoot() throws IOException {
        Path root = Files.createDirectory(place.directory().resolve("root-" + processes.size()));
        for (String link : List.of("bin", "sbin", "lib", "lib64")) {
            Files.createSymbolicLink(root.resolve(link), Path.of("usr", link));
        }
        Path launcher = Files.createDirectories(root.resolve("opt/coffer/bin")).resolve("coffer");
        Files.writeString(launcher, "#!/bin/sh\nKEEP_COFFER_BUILD=yes exec '" + CofferCommand.program() + "' \"$@\"\n");
        Files.setAttribute(launcher, "unix:mode", 0755);
        Path etc = Files.createDirectory(root.resolve("etc"));
        Files.writeString(etc.resolve("nsswitch.conf"), "hosts: files\n");
        Files.createFile(etc.resolve("hosts"));
        return root;
    }

    private Map<String, String> variables(JsonNode container) throws IOException, InterruptedException {
        Map<String, String> variables = new LinkedHashMap<>(Map.of(
                "PATH",
                "/opt/coffer/bin:/usr/sbin:/usr/bin",
                "JAVA_HOME",
                System.getProperty("java.home"),
                "COFFER_JAVA_OPTS",
                CofferCommand.SHORT_LIVED,
                "COFFER_MEMORY",
                container.at("/resources/limits/memory").asString(),
                "KUBERNETES_SERVICE_HOST",
                api.url().getHost(),
                "KUBERNETES_SERVICE_PORT",
                Integer.toString(api.url().getPort()),
                "COFFER_SERVICE_HOST",
                "10.0.0.7",
                "COFFER_ADMIN_SERVICE_HOST",
                "10.0.0.8",
                "COFFER_PORT",
                "tcp://10.0.0.7:9000",
                "COFFER_ADMIN_PORT_9001_TCP_ADDR",
                "10.0.0.8"));
        for (JsonNode variable : container.path("env")) {
            JsonNode key = variable.at("/valueFrom/secretKeyRef");
            String value;
            if (key.isObject()) {
                value = decode(secret(key.path("name").asString())
                        .required(key.path("key").asString()));
            } else if (variable.has("valueFrom")) {
                value = field(variable.at("/valueFrom/fieldRef/fieldPath").asString());
            } else {
                value = expand(variable.path("value").asString(), variables);
            }
            variables.put(variable.path("name").asString(), value);
        }
        return variables;
    }

    private String field(String path) {
        return switch (path) {
            case "metadata.name" -> name;
            case "spec.nodeName" -> spec.path("nodeName").asString();
            default -> {
                assertThat(path).startsWith("metadata.labels['");
                yield labels.path(path.split("'", -1)[1]).asString("");
            }
        };
    }

    private static String expand(String text, Map<String, String> variables) {
        return REFERENCE
                .matcher(text)
                .replaceAll(match -> Matcher.quoteReplacement(variables.getOrDefault(match.group(1), match.group())));
    }

    String address() {
        return place.address();
    }

    boolean isTerminating() {
        return terminating;
    }

    int serverStarts() {
        return serverStarts.get();
    }

    boolean hasEnded() {
        return !kubelet.isAlive();
    }

    String log() throws IOException {
        return Files.readString(place.directory().resolve("log"));
    }

    /** @param probe such as {@code readinessProbe} */
    boolean passes(String probe) throws InterruptedException {
        JsonNode get = server().path(probe).path("httpGet");
        try {
            return get(
                                    get.path("scheme").asString(),
                                    get.path("port").asString(),
                                    get.path("path").asString())
                            .statusCode()
                    == 200;
        } catch (IOException e) {
            return false;
        }
    }

    HttpResponse<String> get(String scheme, String port, String path) throws IOException, InterruptedException {
        URI uri = URI.create("%s://%s:%d%s".formatted(scheme, address(), port(port), path));
        return http.send(
                HttpRequest.newBuilder(uri).timeout(Duration.ofSeconds(30)).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    int port(String named) {
        return server().path("ports")
                .valueStream()
                .filter(one -> one.path("name").asString().equals(named))
                .findFirst()
                .orElseThrow()
                .path("containerPort")
                .asInt();
    }

    /** Starts the hook with which a termination begins. */
    Process preStop() throws IOException, InterruptedException {
        terminating = true;
        return start(server(), server().at("/lifecycle/preStop/exec/command"));
    }

    /** Sends SIGTERM, and waits for the end. */
    void stop() throws InterruptedException {
        terminating = true;
        processes.forEach(Process::destroy);
        kubelet.join();
    }

    /** Kills all its processes. */
    @Override
    public void close() throws InterruptedException {
        terminating = true;
        kubelet.interrupt();
        kubelet.join();
        for (Process process : processes) {
            List<ProcessHandle> children = process.descendants().toList();
            process.destroyForcibly().waitFor();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }
}

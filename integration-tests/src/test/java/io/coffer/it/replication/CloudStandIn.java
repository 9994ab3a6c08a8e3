package io.coffer.it.replication;

import io.coffer.it.store.Store;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives a MinIO the rules of a cloud. The MinIO checks signatures and stores the objects, and the stand-in decides about permissions and features. */
abstract sealed class CloudStandIn implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
    private final int backendPort;

    /** The names of headers are in lower case. */
    record Call(String method, boolean ofObject, Set<String> parameters, Set<String> headers) {
        boolean has(String parameter) {
            return parameters.contains(parameter);
        }

        boolean reads() {
            return method.equals("GET") || method.equals("HEAD");
        }
    }

    record Refusal(int status, String code, String message) {
        static final Refusal DENIED = new Refusal(403, "AccessDenied", "Access Denied");
        static final Refusal MISSING = new Refusal(501, "NotImplemented", "Not Implemented");
    }

    CloudStandIn(Store backend) throws IOException {
        backendPort = backend.endpoint().getPort();
    }

    abstract @Nullable Refusal refusal(Call call);

    boolean hidesMissingObjects() {
        return false;
    }

    boolean hidesHeader(String line) {
        return false;
    }

    String answeredHeader(String line) {
        return line;
    }

    /**
     * The permissions are those that the S3 API reference names for each operation. By its pages on HeadObject and GetObject, a missing object is 403 without
     * s3:ListBucket.
     */
    static sealed class Amazon extends CloudStandIn {
        private final Set<String> granted;

        Amazon(Store backend, Set<String> granted) throws IOException {
            super(backend);
            this.granted = granted;
        }

        @Override
        @Nullable
        Refusal refusal(Call call) {
            if (call.has("coffer-replica")) {
                return new Refusal(
                        412, "PreconditionFailed", "Bucket POST must be of the enclosure-type multipart/form-data");
            }
            if (call.method().equals("PUT")
                    && (call.has("retention")
                            || call.has("legal-hold")
                            || call.has("tagging")
                            || call.headers().contains("x-amz-object-lock-mode"))
                    && !call.headers().contains("content-md5")) {
                return new Refusal(400, "InvalidRequest", "Missing required header for this request: Content-MD5");
            }
            return actions(call).stream().allMatch(action -> granted.contains("s3:" + action)) ? null : Refusal.DENIED;
        }

        @Override
        boolean hidesMissingObjects() {
            return !granted.contains("s3:ListBucket");
        }

        private static List<String> actions(Call call) {
            if (!call.ofObject()) {
                return List.of(Map.of(
                                "versioning", "GetBucketVersioning",
                                "versions", "ListBucketVersions",
                                "object-lock", "GetBucketObjectLockConfiguration",
                                "list-type", "ListBucket")
                        .entrySet()
                        .stream()
                        .filter(one -> call.has(one.getKey()))
                        .map(Map.Entry::getValue)
                        .findFirst()
                        .orElse("ListAllMyBuckets"));
            }
            String verb = call.reads() ? "Get" : call.method().equals("DELETE") ? "Delete" : "Put";
            String object = call.has("versionId") ? "ObjectVersion" : "Object";
            if (call.has("tagging")) {
                return List.of(verb + object + "Tagging");
            }
            if (call.has("retention") || call.has("legal-hold")) {
                return List.of(verb + (call.has("retention") ? "ObjectRetention" : "ObjectLegalHold"));
            }
            if (call.has("uploadId") && !verb.equals("Put")) {
                return List.of(call.reads() ? "ListMultipartUploadParts" : "AbortMultipartUpload");
            }
            List<String> actions = new ArrayList<>(List.of(verb + object));
            Map.of(
                            "x-amz-tagging", "PutObjectTagging",
                            "x-amz-object-lock-mode", "PutObjectRetention",
                            "x-amz-object-lock-legal-hold", "PutObjectLegalHold")
                    .forEach((header, action) -> {
                        if (call.headers().contains(header)) {
                            actions.add(action);
                        }
                    });
            return actions;
        }
    }

    /** It has Amazon's policies. https://docs.wasabi.com/docs/rest-api-introduction lists its limit on requests among the errors with the status 403. */
    static final class Wasabi extends Amazon {
        /** So many of the next uploads exceed the limit. */
        final AtomicInteger throttled = new AtomicInteger();

        Wasabi(Store backend, Set<String> granted) throws IOException {
            super(backend, granted);
        }

        @Override
        @Nullable
        Refusal refusal(Call call) {
            return call.method().equals("PUT") && throttled.getAndUpdate(left -> Math.max(0, left - 1)) > 0
                    ? new Refusal(403, "RequestRateLimitExceeded", "Your account exceeded the limit for PUT requests.")
                    : super.refusal(call);
        }
    }

    /**
     * By https://backblaze.com/docs/cloud-storage-s3-compatible-app-keys, the deletion of a version needs deleteFiles, and a key for one bucket may not list
     * the buckets. The refusals of headers are those in the issues 34 of Intrinsec/s3proxy and 746 of diced/zipline.
     */
    static final class Backblaze extends CloudStandIn {
        private final boolean deleteFiles;

        /** False plays a store that had tags when a rule was tried. */
        volatile boolean refusesTags = true;

        Backblaze(Store backend, boolean deleteFiles) throws IOException {
            super(backend);
            this.deleteFiles = deleteFiles;
        }

        @Override
        @Nullable
        Refusal refusal(Call call) {
            for (String name : call.headers()) {
                if ((refusesTags && name.equals("x-amz-tagging")) || name.matches("x-amz-(sdk-)?checksum-.*")) {
                    return new Refusal(
                            400, "InvalidArgument", "Unsupported header '" + name + "' received for this API call.");
                }
            }
            if (call.has("coffer-replica") || (refusesTags && call.has("tagging") && !call.reads())) {
                return Refusal.MISSING;
            }
            boolean listsBuckets = !call.ofObject() && call.parameters().isEmpty();
            return listsBuckets || (!deleteFiles && call.method().equals("DELETE") && call.has("versionId"))
                    ? Refusal.DENIED
                    : null;
        }
    }

    /** A store that is no Coffer, and may lack further features. */
    static final class Plain extends CloudStandIn {
        /** False plays a store that has no versioning at all, as Garage answers. */
        volatile boolean listsVersions = true;

        /** The beginning of the headers that it ignores, and so leaves out of its answers. */
        volatile String ignored = "x-amz-none";

        /** False plays a key that may only write. */
        volatile boolean readsObjects = true;

        /** True plays a proxy that capitalises the names of headers, as Traefik does. */
        volatile boolean capitalises;

        Plain(Store backend) throws IOException {
            super(backend);
        }

        @Override
        @Nullable
        Refusal refusal(Call call) {
            if (!readsObjects && call.ofObject() && call.reads()) {
                return Refusal.DENIED;
            }
            return call.has("coffer-replica") || (!listsVersions && call.has("versions")) ? Refusal.MISSING : null;
        }

        @Override
        String answeredHeader(String line) {
            return capitalises ? line.replace("x-amz-meta-coffer-origin:", "X-Amz-Meta-Coffer-Origin:") : line;
        }

        @Override
        boolean hidesHeader(String line) {
            return line.toLowerCase(Locale.ROOT).startsWith(ignored);
        }
    }

    /** Starts to serve, and returns the port. */
    int start() {
        Thread.ofVirtual().start(() -> {
            try {
                while (true) {
                    Socket client = listener.accept();
                    Thread.ofVirtual().start(() -> serve(client));
                }
            } catch (IOException e) {
                // It was closed.
            }
        });
        return listener.getLocalPort();
    }

    /** Serves one request. */
    private void serve(Socket client) {
        try (client) {
            InputStream in = new BufferedInputStream(client.getInputStream());
            List<String> lines = head(in);
            String[] start = lines.getFirst().split("[ ?]", -1);
            Map<String, String> headers = new HashMap<>();
            lines.stream()
                    .skip(1)
                    .map(line -> line.split(": ?", 2))
                    .forEach(line -> headers.put(line[0].toLowerCase(Locale.ROOT), line[1]));
            Call call = new Call(
                    start[0],
                    start[1].matches("/[^/]+/.+"),
                    Stream.of(start.length > 3 ? start[2].split("&", -1) : new String[0])
                            .map(parameter -> parameter.replaceFirst("=.*", ""))
                            .collect(Collectors.toSet()),
                    headers.keySet());
            if (headers.containsKey("expect")) {
                write(client, "HTTP/1.1 100 Continue\r\n\r\n");
            }
            byte[] body = in.readNBytes(Integer.parseInt(headers.getOrDefault("content-length", "0")));
            Refusal refusal = refusal(call);
            if (refusal == null) {
                refusal = forward(call, lines, body, client);
            }
            if (refusal != null) {
                String document = "<Error><Code>%s</Code><Message>%s</Message></Error>"
                        .formatted(refusal.code(), refusal.message());
                write(
                        client,
                        "HTTP/1.1 %d Refused\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s"
                                .formatted(
                                        refusal.status(), document.length(), start[0].equals("HEAD") ? "" : document));
            }
        } catch (IOException e) {
            // The client has gone.
        }
    }

    private @Nullable Refusal forward(Call call, List<String> lines, byte[] body, Socket client) throws IOException {
        try (Socket backend = new Socket(InetAddress.getLoopbackAddress(), backendPort)) {
            lines.removeIf(line -> line.matches("(?i)(expect|connection):.*"));
            write(backend, String.join("\r\n", lines) + "\r\nConnection: close\r\n\r\n");
            backend.getOutputStream().write(body);
            InputStream answer = new BufferedInputStream(backend.getInputStream());
            List<String> head = head(answer);
            if (call.reads() && hidesMissingObjects() && head.getFirst().contains(" 404 ")) {
                return Refusal.DENIED;
            }
            head.removeIf(this::hidesHeader);
            head.replaceAll(this::answeredHeader);
            write(client, String.join("\r\n", head) + "\r\n\r\n");
            answer.transferTo(client.getOutputStream());
            return null;
        }
    }

    private static List<String> head(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n", Math.max(0, head.length() - 4)) < 0) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException();
            }
            head.append((char) next);
        }
        return new ArrayList<>(List.of(head.substring(0, head.length() - 4).split("\r\n", -1)));
    }

    private static void write(Socket socket, String bytes) throws IOException {
        socket.getOutputStream().write(bytes.getBytes(StandardCharsets.ISO_8859_1));
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}

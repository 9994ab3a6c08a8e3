package io.coffer.deploy.minio;

import io.coffer.gateway.core.json.JsonException;
import io.coffer.gateway.core.json.JsonReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import tools.jackson.databind.JsonNode;

/**
 * The content of a zip file that {@code mc admin cluster iam export} or {@code mc admin cluster bucket export} wrote. The whole file is read
 * and checked before anything is imported. The names of its entries are never used as paths.
 */
public final class MinioExport {
    /** The most that a file may hold, packed or unpacked. It is enough for some 100,000 users and keys, and fits the heap of a command. */
    public static final int MAX_BYTES = 32 << 20;

    public static final String POLICIES = "policies.json";
    public static final String USERS = "users.json";
    public static final String GROUPS = "groups.json";
    static final String SERVICE_ACCOUNTS = "svcaccts.json";
    public static final String USER_POLICIES = "user_mappings.json";
    public static final String GROUP_POLICIES = "group_mappings.json";
    static final String DIRECTORY_USER_POLICIES = "stsuser_mappings.json";

    private static final String IDENTITY_FOLDER = "iam-assets";
    private static final Set<String> IDENTITY_FILES =
            Set.of(POLICIES, USERS, GROUPS, SERVICE_ACCOUNTS, USER_POLICIES, GROUP_POLICIES, DIRECTORY_USER_POLICIES);

    /** The least size that an entry is charged, so that empty entries are bounded too. */
    private static final int ENTRY_BYTES = 100;

    /** The record that ends every zip file. Without it the file was cut short, which a stream of entries may not show. */
    private static final byte[] END_OF_ZIP = {'P', 'K', 5, 6};

    private final Map<String, JsonNode> identities = new TreeMap<>();
    private final NavigableMap<String, NavigableMap<String, byte[]>> buckets = new TreeMap<>();
    private final Set<String> others = new TreeSet<>();

    private MinioExport() {}

    /** @throws IOException if the file is not an export of MinIO; the message is meant for the operator */
    public static MinioExport read(byte[] zip) throws IOException {
        if (!hasEnd(zip)) {
            throw new IOException("it is not a zip file, or it is incomplete");
        }
        MinioExport export = new MinioExport();
        int room = MAX_BYTES;
        try (ZipInputStream entries = new ZipInputStream(new ByteArrayInputStream(zip))) {
            for (ZipEntry entry = entries.getNextEntry(); entry != null; entry = entries.getNextEntry()) {
                byte[] content = entries.readNBytes(room + 1);
                room -= Math.max(content.length, ENTRY_BYTES);
                if (room < 0) {
                    throw new IOException("it holds more than " + (MAX_BYTES >> 20) + " MiB");
                }
                if (!entry.isDirectory()) {
                    export.add(entry.getName(), content);
                }
            }
        } catch (IllegalArgumentException e) {
            throw new IOException("the name of an entry is not UTF-8", e);
        }
        if (export.identities.isEmpty() && export.buckets.isEmpty() && !export.others.isEmpty()) {
            throw new IOException("it has neither users nor bucket settings of MinIO");
        }
        return export;
    }

    private static boolean hasEnd(byte[] zip) {
        for (int at = zip.length - END_OF_ZIP.length; at >= 0; at--) {
            if (Arrays.equals(zip, at, at + END_OF_ZIP.length, END_OF_ZIP, 0, END_OF_ZIP.length)) {
                return true;
            }
        }
        return false;
    }

    private void add(String name, byte[] content) throws IOException {
        String[] path = name.split("/", -1);
        if (path.length == 2 && path[0].equals(IDENTITY_FOLDER) && IDENTITY_FILES.contains(path[1])) {
            identities.put(path[1], parse(name, content));
        } else if (path.length == 2 && path[0].matches("[A-Za-z0-9][A-Za-z0-9._-]*") && BucketImport.knows(path[1])) {
            buckets.computeIfAbsent(path[0], _ -> new TreeMap<>()).put(path[1], content);
        } else {
            others.add(name);
        }
    }

    private static JsonNode parse(String name, byte[] content) throws IOException {
        try {
            JsonNode document = JsonReader.tree(content);
            if (document.isObject() || document.isNull()) {
                return document;
            }
        } catch (JsonException e) {
            // The exception below reports this case too.
        }
        throw new IOException(name + " is not a JSON object");
    }

    /** The entries of one of the files about identities, by name; none if the export lacks the file. */
    public NavigableMap<String, JsonNode> entries(String file) {
        NavigableMap<String, JsonNode> entries = new TreeMap<>();
        if (identities.containsKey(file)) {
            identities.get(file).forEachEntry(entries::put);
        }
        return entries;
    }

    /** For each bucket, the files of its settings by name. */
    NavigableMap<String, NavigableMap<String, byte[]>> buckets() {
        return buckets;
    }

    /** The names of the entries that are not understood. */
    Set<String> unknown() {
        return others;
    }
}

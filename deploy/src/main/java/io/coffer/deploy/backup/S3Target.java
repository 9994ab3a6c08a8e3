package io.coffer.deploy.backup;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.BackupTarget;
import io.coffer.common.io.NoSpaceException;
import io.coffer.gateway.access.request.QueryParameters;
import io.coffer.gateway.access.request.QueryParameters.Parameter;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Backups under a prefix of a bucket. The endpoint must list what was put, and not what was deleted, at once. Thread-safe. */
public final class S3Target implements BackupTarget {
    private static final Duration FIRST_PAUSE = Duration.ofMillis(125);

    /** No endpoint lists more at a time. */
    private static final int PAGE = 1000;

    private static final int FULL = 507;
    private static final byte[] NOTHING = {};

    private final S3Location location;
    private final S3Requests requests;
    private final String page;

    public S3Target(S3Location location, InstantSource clock) {
        this(location, clock, FIRST_PAUSE, PAGE);
    }

    S3Target(S3Location location, InstantSource clock, Duration firstPause, int page) {
        this.location = location;
        this.page = Integer.toString(page);
        this.requests = new S3Requests(location, clock, firstPause);
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
        require(requests.send("PUT", key(name), QueryParameters.EMPTY, content));
    }

    @Override
    public byte[] get(String name) throws IOException {
        S3Answer answer = requests.send("GET", key(name), QueryParameters.EMPTY, NOTHING);
        if (answer.errorCode().equals("NoSuchKey")) {
            throw new FileNotFoundException(name + " in " + this);
        }
        return require(answer).body();
    }

    @Override
    public List<String> list(String directory) throws IOException {
        String prefix = key(directory) + '/';
        List<String> names = new ArrayList<>();
        List<Parameter> next = List.of();
        do {
            List<Parameter> query = new ArrayList<>(next);
            query.add(new Parameter("list-type", "2"));
            query.add(new Parameter("max-keys", page));
            query.add(new Parameter("prefix", prefix));
            S3Answer answer = require(requests.send("GET", "", new QueryParameters(query), NOTHING));
            for (String key : answer.texts("Key")) {
                names.add(key.substring(prefix.length()));
            }
            // Some servers send a token, or an empty one, on the last page too.
            List<String> truncated = answer.texts("IsTruncated");
            List<Parameter> after = answer.texts("NextContinuationToken").stream()
                    .filter(token -> !token.isBlank() && !truncated.contains("false"))
                    .map(token -> new Parameter("continuation-token", token))
                    .toList();
            if (after.isEmpty() ? truncated.contains("true") : after.equals(next)) {
                throw new IOException(this + " doesn't say how its listing goes on");
            }
            next = after;
        } while (!next.isEmpty());
        return names;
    }

    @Override
    public void delete(Collection<String> names) throws IOException {
        for (String name : names) {
            S3Answer answer = requests.send("DELETE", key(name), QueryParameters.EMPTY, NOTHING);
            if (!answer.errorCode().equals("NoSuchKey")) {
                require(answer);
            }
        }
    }

    private String key(String name) {
        return location.prefix().isEmpty() ? name : location.prefix() + '/' + name;
    }

    private S3Answer require(S3Answer answer) throws IOException {
        if (answer.isOk()) {
            return answer;
        }
        if (answer.status() == FULL) {
            throw new NoSpaceException(this + " is full: " + answer.error());
        }
        if (answer.errorCode().equals("NoSuchBucket")) {
            throw new BackupException("there is no bucket '" + location.bucket() + "' at " + location.endpoint());
        }
        throw new BackupException(this + " answered " + answer.error() + answer.directions(location.region()));
    }

    @Override
    public void close() {
        requests.close();
    }

    @Override
    public String toString() {
        return location.toString();
    }
}

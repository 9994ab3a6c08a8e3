package io.coffer.deploy.config;

import io.coffer.common.io.RealFileSystem;
import io.coffer.common.io.SmallFiles;
import io.coffer.common.text.SavedText;
import io.coffer.common.text.SecretText;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The key pair of the root account. It comes from the environment, or is generated at the first start and stored in a file that only its owner can read.
 *
 * @param secretKey the secret as it was given, with any white space around it
 * @param made whether the pair was just generated, and must therefore be printed once
 */
public record RootCredentials(String accessKey, String secretKey, boolean made) {
    public static final String ACCESS_VARIABLE = "COFFER_ROOT_ACCESS_KEY";
    public static final String SECRET_VARIABLE = "COFFER_ROOT_SECRET_KEY";

    public static final String MINIO_ACCESS_VARIABLE = "MINIO_ROOT_USER";
    public static final String MINIO_SECRET_VARIABLE = "MINIO_ROOT_PASSWORD";

    /** The subdirectory in which a process keeps its keys. */
    public static final String KEYS = "keys";

    public static final String FILE = "root";

    /** The file beside {@link #FILE} in which a metaserver keeps the admin key of its host. */
    public static final String HOST_FILE = "host";

    /** MinIO's variables for the pair. They apply if Coffer's are not set, so that a deployment written for MinIO starts unchanged. */
    private static final Variables OF_MINIO = new Variables(MINIO_ACCESS_VARIABLE, MINIO_SECRET_VARIABLE);

    private static final Variables OWN = new Variables(ACCESS_VARIABLE, SECRET_VARIABLE);

    private static final Logger LOG = LoggerFactory.getLogger(RootCredentials.class);
    private static final int MAX_FILE_BYTES = 4096;
    private static final int ACCESS_LENGTH = 20;
    private static final int SECRET_LENGTH = 40;
    private static final String UPPER = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
    private static final String ANY = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
    private static final Pattern FORM = Pattern.compile("access-key: (\\S+)\\s+secret-key: (\\S+)\\s*");

    /** A valid access key, which fits everywhere that a signature puts it. */
    private static final Pattern ACCESS_FORM = Pattern.compile("[A-Za-z0-9_.@+-]{3,128}");

    private static final int MIN_SECRET_LENGTH = 8;

    /** The names of the two variables that hold a key pair. */
    private record Variables(String access, String secret) {
        boolean areIn(Map<String, String> environment) {
            return SecretVariable.isIn(environment, access) || SecretVariable.isIn(environment, secret);
        }
    }

    /** Whether the pair is given only in MinIO's variables. */
    static boolean areOfMinio(Map<String, String> environment) {
        return !OWN.areIn(environment) && OF_MINIO.areIn(environment);
    }

    /**
     * Finds the pair to use. A stored pair takes precedence over MinIO's variables, which may be meant for a MinIO server beside this store.
     *
     * @param keys the directory of keys
     * @throws StartException if only one of the variables is set, one is unusable, or the file is damaged
     */
    public static RootCredentials find(Map<String, String> environment, SmallFiles keys, SecureRandom random)
            throws StartException {
        return find(environment, keys, Optional.empty(), random);
    }

    /** Finds the pair for a store whose metadata may already have one, which is then kept instead of generating a new pair. */
    public static RootCredentials find(
            Map<String, String> environment, SmallFiles keys, Optional<RootCredentials> current, SecureRandom random)
            throws StartException {
        Optional<RootCredentials> own = own(environment);
        if (own.isPresent()) {
            return own.get();
        }
        try {
            Optional<RootCredentials> kept = read(keys);
            if (kept.isPresent()) {
                if (areOfMinio(environment)) {
                    LOG.info(
                            "the root account keeps its key pair in keys/{}: {} is only used by stores without one",
                            FILE,
                            OF_MINIO.access);
                }
                return kept.get();
            }
            Optional<RootCredentials> given = given(environment);
            if (given.isPresent()) {
                return given.get();
            }
            if (current.isPresent()) {
                LOG.info("{} is not set: the root account keeps its key {}", ACCESS_VARIABLE, current.get().accessKey);
                return current.get();
            }
            return make(keys, random);
        } catch (IOException e) {
            throw new StartException("can't keep the root credentials: " + e.getMessage(), e);
        }
    }

    /** The pair in Coffer's own variables, ignoring MinIO's; see {@link #given}. */
    public static Optional<RootCredentials> own(Map<String, String> environment) throws StartException {
        return OWN.areIn(environment) ? given(environment) : Optional.empty();
    }

    /** Whether a store's directory has a pair. */
    public static boolean areKeptIn(String directory) {
        return new File(directory, KEYS + "/" + FILE).exists();
    }

    /** Whether the environment or a directory of keys has a pair. */
    public static boolean areKnown(Map<String, String> environment, SmallFiles keys)
            throws IOException, StartException {
        return given(environment).isPresent() || keys.exists(FILE);
    }

    /** The pair that a store's directory has; empty if it has none. */
    public static Optional<RootCredentials> keptIn(String directory) throws StartException {
        File keys = new File(directory, KEYS);
        try {
            return read(RealFileSystem.portable(keys.getPath()));
        } catch (IOException e) {
            throw new StartException("can't read " + new File(keys, FILE) + ": " + e.getMessage(), e);
        }
    }

    /**
     * The pair in the environment; empty if there is none.
     *
     * @throws StartException if only one of the variables is set, or one is unusable
     */
    public static Optional<RootCredentials> given(Map<String, String> environment) throws StartException {
        Variables names = OWN.areIn(environment) ? OWN : OF_MINIO;
        String access = SecretVariable.value(environment, names.access);
        String secret = SecretVariable.asGiven(environment, names.secret);
        if (access.isEmpty() != secret.isEmpty()) {
            throw new StartException(names.access + " and " + names.secret + " go together");
        }
        if (!access.isEmpty()) {
            if (!ACCESS_FORM.matcher(access).matches()) {
                throw new StartException(names.access + " must have 3 to 128 letters, digits and _.@+-");
            }
            if (secret.length() < MIN_SECRET_LENGTH) {
                throw new StartException(names.secret + " must have at least " + MIN_SECRET_LENGTH + " characters");
            }
            return Optional.of(new RootCredentials(access, secret, false));
        }
        return Optional.empty();
    }

    /** The key of the host in a metaserver's directory of keys; empty if it is missing or damaged. */
    public static Optional<RootCredentials> ofHost(SmallFiles keys) throws IOException {
        return keys.exists(HOST_FILE) ? parse(keys.readSmall(HOST_FILE, MAX_FILE_BYTES)) : Optional.empty();
    }

    /** The root's pair in a directory of keys; empty if it is missing or damaged. */
    public static Optional<RootCredentials> keptUnlessDamaged(SmallFiles keys) throws IOException {
        return keys.exists(FILE) ? parse(keys.readSmall(FILE, MAX_FILE_BYTES)) : Optional.empty();
    }

    private static Optional<RootCredentials> read(SmallFiles keys) throws IOException, StartException {
        if (!keys.exists(FILE)) {
            return Optional.empty();
        }
        return Optional.of(parse(keys.readSmall(FILE, MAX_FILE_BYTES))
                .orElseThrow(
                        () -> new StartException("the file with the root credentials (keys/" + FILE + ") is damaged")));
    }

    /** The pair in the content of a file; empty if that is malformed. */
    public static Optional<RootCredentials> parse(byte[] content) {
        Matcher matcher;
        try {
            matcher = FORM.matcher(SavedText.decodeLeniently(content));
        } catch (IOException _) {
            return Optional.empty();
        }
        return matcher.matches()
                ? Optional.of(new RootCredentials(matcher.group(1), matcher.group(2), false))
                : Optional.empty();
    }

    private static RootCredentials make(SmallFiles keys, SecureRandom random) throws IOException {
        RootCredentials made = generate(random);
        made.save(keys);
        return made;
    }

    /** A new pair, which is not stored yet. */
    public static RootCredentials generate(SecureRandom random) {
        return new RootCredentials(text(UPPER, ACCESS_LENGTH, random), text(ANY, SECRET_LENGTH, random), true);
    }

    /** Keeps the pair in a directory of keys. */
    public void save(SmallFiles keys) throws IOException {
        save(keys, FILE);
    }

    public void save(SmallFiles keys, String file) throws IOException {
        String content = "access-key: " + accessKey + "\nsecret-key: " + SecretText.strip(secretKey) + "\n";
        keys.replace(file, content.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Overwrites another pair in a directory of keys, which a start without the variables would otherwise bring back.
     *
     * @return whether there was one
     */
    public boolean replaceKept(SmallFiles keys) throws IOException {
        boolean other = keys.exists(FILE)
                && parse(keys.readSmall(FILE, MAX_FILE_BYTES))
                        .filter(kept ->
                                kept.accessKey.equals(accessKey) && kept.secretKey.equals(SecretText.strip(secretKey)))
                        .isEmpty();
        if (other && SecretText.strip(secretKey).matches("\\S+")) {
            save(keys);
        } else if (other) {
            // The file cannot hold a secret with spaces.
            keys.delete(FILE);
        }
        return other;
    }

    /** Deletes the stored pair if it is this one, after the start that generated it has failed. Any other pair stays. */
    public void forget(SmallFiles keys) {
        try {
            if (read(keys).filter(kept -> kept.accessKey.equals(accessKey)).isPresent()) {
                keys.delete(FILE);
            }
        } catch (IOException | StartException e) {
            LOG.warn("the root key pair was generated but could not be shown: it is in keys/{}", FILE, e);
        }
    }

    /**
     * The lines that the first start prints. Only a terminal gets the pair, because other output ends in logs.
     *
     * @param kept the file that has the pair
     * @param next a command to try next
     */
    public List<String> introduction(File kept, String next, boolean isTerminal) {
        String advice = " try next, with the two in AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY: " + next;
        return isTerminal
                ? List.of(
                        "root access key: " + accessKey,
                        "root secret key: " + secretKey,
                        "(shown once; kept in " + kept.getAbsolutePath() + ")" + advice)
                : List.of("the root access key and its secret are in " + kept.getAbsolutePath() + ";" + advice);
    }

    /** An example command for a new user, which creates a bucket at the S3 endpoint. */
    public static String firstCommand(String s3) {
        return "aws --endpoint-url " + s3 + " s3 mb s3://first-bucket";
    }

    /** The example command for an endpoint with a self-signed certificate, which no client trusts yet. */
    public static String firstCommand(String s3, File certificate) {
        return "aws --ca-bundle " + certificate.getAbsolutePath() + " --endpoint-url " + s3
                + " s3 mb s3://first-bucket";
    }

    private static String text(String alphabet, int length, SecureRandom random) {
        StringBuilder text = new StringBuilder(length);
        for (int i = 0; i < length; i++) {
            text.append(alphabet.charAt(random.nextInt(alphabet.length())));
        }
        return text.toString();
    }

    @Override
    public String toString() {
        return "RootCredentials[" + accessKey + "]";
    }
}

package io.coffer.deploy.cli.admin.client;

import io.coffer.common.io.RealFileSystem;
import io.coffer.common.seal.Hmacs;
import io.coffer.deploy.client.Answers;
import io.coffer.deploy.client.SessionSource;
import io.coffer.deploy.client.StoreClient;
import io.coffer.gateway.api.admin.identity.SecondFactorRoutes.PassedSession;
import io.coffer.gateway.api.admin.identity.SecondFactorRoutes.SecondFactorState;
import io.coffer.gateway.api.admin.route.Sender;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.json.JsonException;
import io.coffer.gateway.core.json.JsonReader;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Turns a one-time code into a session of a permanent key, and keeps that in a file for later commands. Used by one thread. */
public final class CodeSessions implements SessionSource {
    private static final String DIRECTORY = "coffer-sessions";
    private static final int MAX_FILE_BYTES = 64 << 10;
    private static final int MAX_TRIES = 3;
    private static final Set<String> ENDED =
            Set.of("ExpiredToken", "InvalidToken", "InvalidAccessKeyId", "SignatureDoesNotMatch");

    private final StoreClient.Target key;
    private final Terminal terminal;

    /** Empty if the user has no home. */
    private final String cache;

    private String unusedCode;
    private @Nullable PassedSession session;

    /** A call that reads a code and sends it. */
    @FunctionalInterface
    public interface CodeCall<T> {
        T send() throws AdminFailure;
    }

    /** @param key the admin address with the caller's own key */
    public CodeSessions(StoreClient.Target key, Map<String, String> environment, Terminal terminal) {
        this.key = key;
        this.terminal = terminal;
        this.unusedCode = environment.getOrDefault(CodeOption.VARIABLE, "");
        String home = environment.getOrDefault("HOME", "");
        String named = environment.getOrDefault("XDG_CACHE_HOME", "");
        this.cache = named.isEmpty() && !home.isEmpty() ? home + "/.cache" : named;
        this.session = kept();
    }

    @Override
    public StoreClient.Target signerFor(StoreClient.Target own) {
        return session == null
                ? own
                : new StoreClient.Target(
                        own.address(),
                        own.region(),
                        session.accessKey(),
                        session.secretKey(),
                        session.sessionToken(),
                        own.trust(),
                        own.clock());
    }

    @Override
    public boolean recoverFrom(String errorCode) throws IOException {
        boolean required = errorCode.equals(RequestError.SECOND_FACTOR_REQUIRED.code());
        if (session != null && (required || ENDED.contains(errorCode))) {
            store(null);
            return true;
        }
        if (!required || !key.sessionToken().isEmpty()) {
            return false;
        }
        try (AdminClient client = new AdminClient(key)) {
            if (!client.get(SecondFactorState.class, "second-factor").enrolled()) {
                throw new IOException(
                        "this needs a one-time code, but the owner of the key has no device. Run 'coffer admin second-factor enrol', or ask a full operator to run it for you");
            }
            String person = client.get(Sender.class, "whoami").user();
            JsonNode issued = untilAccepted(() -> client.post(
                    Map.of("oneTimeCode", code("One-time code of " + (person.isEmpty() ? "the root" : person))),
                    "second-factor",
                    "session"));
            keep(Answers.read(PassedSession.class, issued));
            return true;
        } catch (AdminFailure e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** The given code, which works only once, or else one from the terminal. */
    public String code(String prompt) throws AdminFailure {
        String code = (unusedCode.isBlank() && terminal.isPresent() ? terminal.ask(prompt + ": ") : unusedCode).strip();
        unusedCode = "";
        if (code.isEmpty()) {
            throw new AdminFailure("this needs a one-time code or a recovery code: type it at a terminal, or set "
                    + CodeOption.VARIABLE);
        }
        return code;
    }

    /** Lets a person correct a mistyped code. */
    public <T> T untilAccepted(CodeCall<T> call) throws AdminFailure {
        for (int tries = 1; ; tries++) {
            try {
                return call.send();
            } catch (AdminFailure e) {
                if (tries == MAX_TRIES || !terminal.isPresent() || !e.is(RequestError.INVALID_AUTHENTICATION_CODE)) {
                    throw e;
                }
                System.err.println(e.getMessage());
            }
        }
    }

    /** Signs the further calls of this command, and those of later commands, with this session. */
    public void keep(PassedSession issued) {
        store(issued);
    }

    /** @param issued null to forget the session */
    private void store(@Nullable PassedSession issued) {
        session = issued;
        if (cache.isEmpty()) {
            return;
        }
        try {
            var _ = new File(cache).mkdirs();
            RealFileSystem files = RealFileSystem.portable(cache);
            if (!files.exists(DIRECTORY)) {
                files.createPrivateDirectory(DIRECTORY);
            }
            if (issued == null) {
                files.deleteRecursively(file());
            } else {
                files.replace(file(), JsonMapper.shared().writeValueAsBytes(issued));
            }
        } catch (IOException e) {
            System.err.println("coffer: warning: the next command will need another code, because " + cache
                    + " cannot keep the session: " + e.getMessage());
        }
    }

    /** A file that is missing or damaged only costs another code. */
    private @Nullable PassedSession kept() {
        if (cache.isEmpty() || !new File(cache, DIRECTORY).isDirectory()) {
            return null;
        }
        try {
            byte[] bytes = RealFileSystem.portable(cache).readSmall(file(), MAX_FILE_BYTES);
            PassedSession found =
                    Answers.read(PassedSession.class, JsonReader.tree(new String(bytes, StandardCharsets.UTF_8)));
            return Instant.parse(found.expires()).isAfter(key.clock().instant()) ? found : null;
        } catch (IOException | JsonException | Answers.Unreadable | DateTimeException e) {
            return null;
        }
    }

    /** The name depends on the secret, so that a wrong secret fails as it does without a session. */
    private String file() {
        return DIRECTORY
                + '/'
                + HexFormat.of()
                        .formatHex(Hmacs.sign(
                                Hmacs.SHA_256,
                                key.secretKey().getBytes(StandardCharsets.UTF_8),
                                (key.address() + " " + key.accessKey()).getBytes(StandardCharsets.UTF_8)));
    }
}

package io.coffer.deploy.cli.admin.shared;

import io.coffer.common.text.SavedText;
import io.coffer.common.text.SecretText;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Reads passwords from the terminal without showing them, or else line by line from standard input. Arguments would be seen by all users of the host. */
public final class PasswordPrompt {
    private static final String NONE_GIVEN = "no password was given: type it, or write it as a line to standard input";

    private final @Nullable Console terminal = terminal();
    private @Nullable BufferedReader lines;

    @SuppressWarnings("SystemConsoleNull") // since JDK 25 it is null again without a terminal
    private static @Nullable Console terminal() {
        Console console = System.console();
        return console != null && console.isTerminal() ? console : null;
    }

    /** At a terminal it is asked for twice. */
    public String readNew() throws AdminFailure {
        String password = read("New password");
        if (terminal != null && !password.equals(read("Once more"))) {
            throw new AdminFailure("the two passwords differ");
        }
        return password;
    }

    public String read(String prompt) throws AdminFailure {
        String secret = SecretText.strip(readAsGiven(prompt));
        if (secret.isEmpty()) {
            throw new AdminFailure(NONE_GIVEN);
        }
        if (secret.indexOf(SavedText.NO_CHARACTER) >= 0) {
            throw new AdminFailure("the input isn't in UTF-8");
        }
        return secret;
    }

    /** The server compares it with a stored password, which may have white space around it. */
    public String readPresent() throws AdminFailure {
        return readAsGiven("Present password");
    }

    private String readAsGiven(String prompt) throws AdminFailure {
        String password;
        if (terminal != null) {
            char[] typed = terminal.readPassword("%s: ", prompt);
            password = typed == null ? null : new String(typed);
        } else {
            try {
                if (lines == null) {
                    lines = SavedText.lines(System.in);
                }
                password = lines.readLine();
            } catch (IOException e) {
                throw new AdminFailure("can't read the password from standard input: " + e.getMessage());
            }
        }
        if (password == null || password.isEmpty()) {
            throw new AdminFailure(NONE_GIVEN);
        }
        return password;
    }
}

package io.coffer.deploy.cli.admin;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;

/** Runs {@code coffer admin} in the JVM of a test, which saves a second of processor time for each call. */
public final class InProcessAdmin {
    private InProcessAdmin() {}

    /** Returns the standard output, or throws with the error output. */
    public static String run(Map<String, String> environment, String... words) throws IOException {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = new AdminCommand(environment, new File("").getAbsoluteFile(), new File("").getAbsoluteFile())
                .commandLine(words)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(words);
        if (code != 0) {
            throw new IOException("admin " + String.join(" ", words) + " ended with " + code + ": " + err);
        }
        return out.toString();
    }
}

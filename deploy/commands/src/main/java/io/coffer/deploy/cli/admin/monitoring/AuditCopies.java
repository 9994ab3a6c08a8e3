package io.coffer.deploy.cli.admin.monitoring;

import io.coffer.common.io.GivenFile;
import io.coffer.common.text.SavedText;
import io.coffer.gateway.core.audit.ChainCheck;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Objects;
import java.util.zip.GZIPInputStream;

/** Reads copies of the audit log for {@code coffer admin audit verify}. */
final class AuditCopies {
    private static final int GZIP = 0x1f8b;

    private AuditCopies() {}

    /** A file that cannot be read to its end is a problem in the report. */
    static ChainCheck.Report check(List<String> names) {
        ChainCheck check = new ChainCheck();
        for (String name : names) {
            try {
                read(name, check);
            } catch (IOException e) {
                check.problem(name + " cannot be read: "
                        + Objects.requireNonNullElse(e.getMessage(), "it is incomplete") + ".");
            }
        }
        return check.finish();
    }

    private static void read(String name, ChainCheck check) throws IOException {
        if (name.equals("-")) {
            check.read("standard input", lines(System.in));
            return;
        }
        if (new File(name).isDirectory()) {
            throw new IOException("it is a directory, so give its files, as in " + new File(name, "*"));
        }
        try (InputStream file = GivenFile.open(name)) {
            check.read(name, lines(file));
        }
    }

    private static BufferedReader lines(InputStream source) throws IOException {
        InputStream bytes = new BufferedInputStream(source);
        bytes.mark(2);
        int magic = (bytes.read() << 8) | bytes.read();
        bytes.reset();
        return magic == GZIP ? lines(new GZIPInputStream(bytes)) : SavedText.lines(bytes);
    }
}

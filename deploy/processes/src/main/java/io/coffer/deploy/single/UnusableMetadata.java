package io.coffer.deploy.single;

import com.google.common.base.Throwables;
import io.coffer.common.io.DamagedFileException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The directories whose metadata a start could not open, with the reasons. */
final class UnusableMetadata {
    private static final Logger LOG = LoggerFactory.getLogger(UnusableMetadata.class);

    private final List<String> reasons = new ArrayList<>();
    private boolean damaged;

    /** Notes a failure, and returns one line about it. */
    String add(String directory, IOException failure) {
        LOG.debug("the metadata in {} could not be opened", directory, failure);
        Optional<DamagedFileException> damage = DamagedFileException.behind(failure);
        damaged |= damage.isPresent();
        Throwable cause = Throwables.getRootCause(failure);
        String reason = "the metadata in " + directory + " can't be used: "
                + (damage.isPresent() ? damage.get() : cause).getMessage();
        reasons.add(reason);
        return reason;
    }

    /** The error of a start that has no directory left to try. */
    IOException refusal(IOException last) {
        if (!damaged && reasons.size() == 1) {
            return last;
        }
        return new IOException(
                String.join("; ", reasons) + ". No other directory is known to have all metadata. Keep the directories"
                        + " as they are, and see the manual's recover-metadata.md: replace the damaged"
                        + " file with an intact copy, or run 'coffer restore'",
                last);
    }
}

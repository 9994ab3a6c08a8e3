package io.coffer.deploy.cli.admin.shared;

import io.coffer.common.unit.Moments;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Turns the typed value of an option into a moment of the admin API, which does not know the caller's zone. Its forms are those of {@link Moments}. */
public abstract class MomentOption implements ITypeConverter<String> {
    public static final String PAST = "A time such as \"2030-01-31 08:00\", a day in UTC, or an age such as 2h.";
    public static final String FUTURE = "A time such as \"2030-01-31 08:00\", a day in UTC, or a duration such as 90d.";

    private MomentOption() {}

    abstract String forApi(String typed, Instant moment);

    @Override
    public String convert(String typed) {
        try {
            Instant now = InstantSource.system().instant().truncatedTo(ChronoUnit.MILLIS);
            return forApi(typed, Moments.past(typed, ZoneId.systemDefault(), now));
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }

    /** Leaves a duration to the store's clock. The call then stays the same when it is repeated after an approval. */
    public static final class OrDuration extends MomentOption {
        /** An empty value stands for no moment. */
        @Override
        public String convert(String typed) {
            return typed.isEmpty() ? "" : super.convert(typed);
        }

        @Override
        String forApi(String typed, Instant moment) {
            return Moments.isDuration(typed) ? typed.strip() : moment.toString();
        }
    }

    /** Resolves an age once, so that a plan and the act after it have the same moment. */
    public static final class Resolved extends MomentOption {
        @Override
        String forApi(String typed, Instant moment) {
            return moment.toString();
        }
    }

    /** Refuses an age, for a command that is repeated after an approval and must then mean the approved moment. */
    public static final class Fixed extends MomentOption {
        @Override
        String forApi(String typed, Instant moment) {
            if (Moments.isRelative(typed)) {
                throw new IllegalArgumentException(
                        "'%s' would mean another moment when you repeat the command after its approval: give %s"
                                .formatted(typed, moment.truncatedTo(ChronoUnit.SECONDS)));
            }
            return moment.toString();
        }
    }
}

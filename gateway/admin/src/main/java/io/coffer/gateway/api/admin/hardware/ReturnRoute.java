package io.coffer.gateway.api.admin.hardware;

import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.feature.health.secrecy.AmbiguousDriveException;
import io.coffer.gateway.feature.health.secrecy.DriveVerdict;
import io.coffer.gateway.feature.health.secrecy.Secrecy;
import java.util.List;
import java.util.stream.Stream;

/** The route that tells whether a drive can be sent back. */
public final class ReturnRoute {
    private ReturnRoute() {}

    public record Returnable(
            @Meaning("Whether the drive can be sent back without being erased.")
            DriveVerdict.Answer answer,

            @Meaning("The disk that the answer is about; empty if no record has the name.")
            String disk,

            @Meaning("Empty for a system disk.") String diskId,
            List<String> serials,

            @Meaning("The reasons against it, the weightiest first.")
            List<DriveVerdict.Objection> objections,

            DriveVerdict.Remedy remedy,

            @Meaning("The data that it has besides those of the objections.")
            DriveVerdict.Reveals reveals,

            @Meaning("The reasons, what it reveals and the remedy, as sentences.")
            List<String> explanation) {}

    static Route of(Secrecy secrecy) {
        return route(
                        "GetDiskReturnable",
                        "GET disks/{disk}/returnable",
                        READ_ONLY,
                        "Tells whether the drive of a present or former disk can be sent back, and why.")
                .answers(Returnable.class, request -> {
                    try {
                        return describe(secrecy.verdict(request.path("disk")));
                    } catch (AmbiguousDriveException e) {
                        throw AdminException.invalid(String.valueOf(e.getMessage()));
                    }
                });
    }

    private static Returnable describe(DriveVerdict verdict) {
        Stream<String> reasons = verdict.objections().isEmpty()
                ? Stream.of(
                        "Since it became this disk, it has held only encrypted content, and nothing that opens it alone.")
                : verdict.objections().stream().map(DriveVerdict.Objection::text);
        return new Returnable(
                verdict.answer(),
                verdict.disk(),
                verdict.diskId(),
                verdict.serials(),
                verdict.objections(),
                verdict.remedy(),
                verdict.reveals(),
                Stream.concat(
                                reasons,
                                Stream.of(
                                        verdict.reveals().text(),
                                        verdict.remedy().text()))
                        .filter(sentence -> !sentence.isEmpty())
                        .toList());
    }
}

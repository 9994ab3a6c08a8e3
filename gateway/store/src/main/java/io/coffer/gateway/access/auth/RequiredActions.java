package io.coffer.gateway.access.auth;

import io.coffer.gateway.access.request.AccessQuestion;
import io.coffer.gateway.access.request.WriteRequest;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.policy.S3Actions;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Determines the actions that a request requires. They can differ from the operation's usual ones, because addressing a version is a
 * separate action and some headers require more. @see <a
 * href="https://docs.aws.amazon.com/AmazonS3/latest/userguide/using-with-s3-policy-actions.html">Required permissions</a>
 */
final class RequiredActions {
    private static final Set<String> OVERRIDABLE =
            Set.of("s3:DeleteObject", "s3:DeleteObjectVersion", "s3:PutObjectRetention");

    private RequiredActions() {}

    static Set<String> of(AccessQuestion question) {
        Set<String> needed = new LinkedHashSet<>();
        for (String action : question.actions()) {
            needed.add(question.versionId() == null ? action : S3Actions.onVersion(action));
        }
        if (question.resource().equals(question.request().target())
                && ExpectedRevision.of(question.request().headers()).isGiven()) {
            needed.addAll(readingOf(needed));
        }
        WriteRequest write = question.request().write();
        // A part carries none of this, and a copy's source is only read.
        boolean writes = needed.contains("s3:PutObject");
        if (writes) {
            addWhatIsAskedFor(write, needed);
        }
        if ((writes || needed.contains("s3:DeleteObject")) && write.asksWhatIsThere()) {
            needed.add("s3:GetObject");
        }
        boolean bypassing =
                "true".equalsIgnoreCase(question.request().headers().first("x-amz-bypass-governance-retention"));
        if (bypassing && needed.stream().anyMatch(OVERRIDABLE::contains)) {
            needed.add("s3:BypassGovernanceRetention");
        }
        return needed;
    }

    /** The answer to a write with a revision confirms a guess of the stored document, so its sender must be allowed to read that. */
    private static List<String> readingOf(Set<String> writes) {
        return writes.stream()
                .map(action -> action.replaceFirst("^s3:(Put|Delete)", "s3:Get"))
                .filter(action -> S3Actions.scope(action) != null)
                .toList();
    }

    private static void addWhatIsAskedFor(WriteRequest write, Set<String> needed) {
        if (write.asksToGrant()) {
            needed.add("s3:PutObjectAcl");
        }
        if (write.asksForTags()) {
            needed.add("s3:PutObjectTagging");
        }
        if (write.asksForRetention()) {
            needed.add("s3:PutObjectRetention");
        }
        if (write.asksForLegalHold()) {
            needed.add("s3:PutObjectLegalHold");
        }
    }
}

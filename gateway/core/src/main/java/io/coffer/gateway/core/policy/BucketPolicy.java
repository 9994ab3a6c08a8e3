package io.coffer.gateway.core.policy;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.text.SavedText;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The policy of one bucket, ready to be asked: what it denies is denied, whatever else it allows. Immutable, thread-safe.
 *
 * @see <a href="https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_policies_grammar.html">the language</a>
 */
public final class BucketPolicy {
    /** Bytes of the longest policy. */
    public static final int MAX_BYTES = 20 << 10;

    private final Resource.InS3 bucket;
    private final String qualifiedName;
    private final String text;
    private final Statements statements;
    private final boolean forEverybody;
    private final long bytes;

    private BucketPolicy(Resource.InS3 bucket, String qualifiedName, String text, Statements statements) {
        this.bucket = bucket;
        this.qualifiedName = qualifiedName;
        this.text = text;
        this.statements = statements;
        this.forEverybody = statements.permissions().stream().anyMatch(Statement::isPublic);
        this.bytes = 150 + 3L * text.length() + statements.bytes();
    }

    /**
     * Reads a policy as a client wrote it.
     *
     * @param bucket the one that it is for
     * @throws RequestException MalformedPolicy
     */
    public static BucketPolicy parse(ByteBuffer document, Bucket bucket) throws RequestException {
        return parse(document, Resource.InS3.of(bucket, null, bucket.tenant()), bucket.qualifiedName());
    }

    /** The same for a bucket that need not exist, whose name has one spelling. */
    public static BucketPolicy parse(ByteBuffer document, String bucket) throws RequestException {
        return parse(document, new Resource.InS3(bucket, null), bucket);
    }

    private static BucketPolicy parse(ByteBuffer document, Resource.InS3 bucket, String qualifiedName)
            throws RequestException {
        String text;
        try {
            text = SavedText.decode(document);
        } catch (IOException e) {
            throw Malformed.policy("This policy contains invalid Json: " + e.getMessage());
        }
        if (StandardCharsets.UTF_8.encode(text).remaining() > MAX_BYTES) {
            throw Malformed.policy("Policy exceeds the maximum allowed document size.");
        }
        return new BucketPolicy(
                bucket, qualifiedName, text, PolicyDocument.read(text, PolicyDocument.Kind.BUCKET, bucket));
    }

    /**
     * Reads a policy as it was stored, which was read before it was. InternalError if it can't be any more: nobody is let in then, and
     * its owner can replace it.
     */
    public static BucketPolicy parseStored(ByteBuffer document, Bucket bucket) throws RequestException {
        try {
            return parse(document, bucket);
        } catch (RequestException e) {
            throw new RequestException(RequestError.INTERNAL_ERROR);
        }
    }

    /**
     * The first statement that denies a request; null when none does.
     *
     * @param own whether the principal belongs to the account that owns the bucket
     * @throws RequestException when a fact that decides can't be told now
     */
    public @Nullable Match denial(Question question, boolean own) throws RequestException {
        return isAbout(question) ? statements.denial(asSeen(question, own), Match.Source.BUCKET, qualifiedName) : null;
    }

    /** All statements that deny a request. Parameters as for {@link #denial}. */
    public List<Match> allDenials(Question question, boolean own) throws RequestException {
        return isAbout(question)
                ? statements.allDenials(asSeen(question, own), Match.Source.BUCKET, qualifiedName)
                : List.of();
    }

    /**
     * Finds the allowing statement that names the request's principal most closely. Parameters as for {@link #denial}.
     */
    public Grant grant(Question question, boolean own) throws RequestException {
        return isAbout(question)
                ? statements.grant(asSeen(question, own), Match.Source.BUCKET, qualifiedName)
                : Grant.NONE;
    }

    private boolean isAbout(Question question) {
        return question.resource() instanceof Resource.InS3 named
                && (bucket.isBucket(named.bucket()) || named.bucket().equals(qualifiedName));
    }

    /**
     * The policy knows its bucket by the plain name, also when the sender is of another tenant. A user of another account has no
     * {@code aws:username} here. That key also holds the names of accounts, so any account could pass for another one by giving that name to a user.
     */
    private Question asSeen(Question question, boolean own) {
        Resource resource = question.resource() instanceof Resource.InS3 named && !bucket.isBucket(named.bucket())
                ? new Resource.InS3(bucket.bucket(), named.key(), bucket.anyCase())
                : question.resource();
        boolean stranger = !own && question.who() instanceof Principal.User;
        return new Question(
                question.who(),
                question.action(),
                resource,
                stranger ? new WithoutUserName(question.facts()) : question.facts());
    }

    private record WithoutUserName(PolicyFacts facts) implements PolicyFacts {
        @Override
        public @Nullable String value(ConditionKey key) throws RequestException {
            return key.name() == ConditionKey.Name.AWS_USER_NAME ? null : facts.value(key);
        }

        @Override
        public List<String> values(ConditionKey key) throws RequestException {
            return key.name() == ConditionKey.Name.AWS_USER_NAME ? List.of() : facts.values(key);
        }

        @Override
        public boolean isComplete() {
            return facts.isComplete();
        }

        @Override
        public boolean knows(ConditionKey key) {
            return facts.knows(key);
        }

        @Override
        public void pause() throws RequestException {
            facts.pause();
        }
    }

    /** Whether it allows anything to people whom nobody has chosen: everybody, and no limit to addresses or other fixed values. */
    public boolean isPublic() {
        return forEverybody;
    }

    /** About how much memory it takes, which can be two hundred times the length of its text. */
    public long bytes() {
        return bytes;
    }

    Statements statements() {
        return statements;
    }

    /** As the client wrote it. */
    public String text() {
        return text;
    }

    /** As it is stored and answered, whatever encoding the client had. */
    public ByteBuffer toBytes() {
        return StandardCharsets.UTF_8.encode(text);
    }

    /** All that it names as principals. */
    public Set<PrincipalName> principals() {
        return statements.principals();
    }
}

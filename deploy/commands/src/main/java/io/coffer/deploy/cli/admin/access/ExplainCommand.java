package io.coffer.deploy.cli.admin.access;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.key.DecidingPolicies.DecidingPolicy;
import io.coffer.gateway.api.admin.key.RightsOperations.Explanation;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import tools.jackson.databind.JsonNode;

/** {@code coffer admin explain}. */
@Command(name = "explain", description = "Show whether a request would be allowed, and the deciding policy.")
public final class ExplainCommand implements Callable<Integer> {
    private static final Columns<DecidingPolicy> POLICIES = Columns.of(DecidingPolicy.class)
            .add("kind", DecidingPolicy::kind)
            .add("name", DecidingPolicy::name)
            .add("account", DecidingPolicy::account)
            .add("holder kind", DecidingPolicy::holderKind)
            .add("holder", DecidingPolicy::holder);

    @ParentCommand
    private Invocation admin;

    @Parameters(
            index = "0",
            paramLabel = "ACTION",
            description = "An action such as s3:GetObject, or an operation of S3 such as HeadObject.")
    private String action = "";

    @Parameters(index = "1", paramLabel = "RESOURCE", description = "An ARN, BUCKET, BUCKET/KEY, or *.")
    private String resource = "";

    @Option(names = "--key", paramLabel = "ID", description = "Evaluate for this access key. Default: the caller.")
    private String key = "";

    @Option(names = "--account", paramLabel = "NAME", description = "Evaluate for this account, or its user or role.")
    private String account = "";

    @Option(names = "--user", paramLabel = "NAME", description = "Evaluate for this user, NAME@ACCOUNT or ARN.")
    private String user = "";

    @Option(names = "--role", paramLabel = "NAME", description = "Evaluate for a session of this role.")
    private String role = "";

    @Option(
            names = "--context",
            paramLabel = "KEY=VALUE",
            description = "A value for conditions, such as aws:SourceIp=10.0.0.7.")
    private Map<String, String> context = new LinkedHashMap<>();

    @Override
    public Integer call() throws AdminFailure {
        Map<String, Object> question = Noun.given(
                "action",
                action,
                "resource",
                resource,
                "accessKey",
                key,
                "account",
                account,
                "user",
                user,
                "role",
                role);
        question.put("context", context);
        try (AdminClient client = admin.client()) {
            JsonNode answer = client.post(question, "explain");
            admin.print(answer, Answers.read(Explanation.class, answer).policies(), POLICIES);
        }
        return 0;
    }
}

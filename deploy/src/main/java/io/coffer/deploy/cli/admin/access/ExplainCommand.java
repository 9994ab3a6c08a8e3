package io.coffer.deploy.cli.admin.access;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.cli.admin.shared.Noun;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code coffer admin explain}. */
@Command(name = "explain", description = "Show whether a request would be allowed, and the deciding policy.")
public final class ExplainCommand implements Callable<Integer> {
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
            admin.print(
                    client.post(question, "explain"),
                    Map.of("policies", List.of("kind", "name", "account", "holderKind", "holder")));
        }
        return 0;
    }
}

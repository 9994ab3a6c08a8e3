package io.coffer.gateway.core.policy;

import io.coffer.gateway.core.error.RequestException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A public service that issues OpenID tokens to all its customers under one name, with an audience of their choice. A trust policy that does not
 * say which customer it means therefore admits everybody. Immutable.
 *
 * @param subject a usual subject, with {@code ?} in place of each name that a customer has
 * @param claims the claims that tell customers apart, separated by spaces
 * @see <a href="https://docs.aws.amazon.com/IAM/latest/UserGuide/id_roles_providers_oidc_secure-by-default.html">Amazon's rule</a>
 */
record SharedIssuer(String host, String subject, String claims) {
    private static final List<SharedIssuer> KNOWN = List.of(
            new SharedIssuer(
                    "token.actions.githubusercontent.com",
                    "repo:?/?:ref:refs/heads/main",
                    "sub actor actor_id enterprise enterprise_id job_workflow_ref workflow_ref"
                            + " repository repository_id repository_owner repository_owner_id"),
            new SharedIssuer(
                    "gitlab.com",
                    "project_path:?/?:ref_type:branch:ref:main",
                    "sub ci_config_ref_uri namespace_id namespace_path project_id project_path"
                            + " job_namespace_id job_namespace_path job_project_id job_project_path"
                            + " user_email user_id user_login"),
            new SharedIssuer(
                    "app.terraform.io",
                    "organization:?:project:?:workspace:?:run_phase:apply",
                    "sub terraform_full_workspace terraform_organization_id terraform_organization_name"
                            + " terraform_project_id terraform_workspace_id"),
            new SharedIssuer(
                    "agent.buildkite.com",
                    "organization:?:pipeline:?:ref:refs/heads/main:commit:?:step:?",
                    "sub cluster_id organization_id organization_slug pipeline_id"),
            new SharedIssuer("oidc.codefresh.io", "account:?:pipeline:?", "sub account_id account_name pipeline_id"),
            new SharedIssuer(
                    "scalr.io", "account:?:environment:?:workspace:?", "sub scalr_account_id scalr_account_name"));

    /** A name that no policy means. */
    private static final String STRANGER = "0-stranger";

    static Optional<SharedIssuer> of(PrincipalName.Federated name) {
        String arn = name.provider().toLowerCase(Locale.ROOT);
        return KNOWN.stream()
                .filter(issuer -> arn.endsWith(":oidc-provider/" + issuer.host))
                .findFirst();
    }

    /**
     * Whether a statement admits the provider's customers without choosing among them, and no denial keeps the others out. A customer can choose
     * all other claims, such as the name of a branch, so conditions on those count as met.
     */
    boolean admitsStrangers(PrincipalName.Federated name, Statements statements) {
        Map<String, List<String>> values = new HashMap<>();
        for (String claim : claims.split(" ", -1)) {
            values.put(host + ':' + claim, List.of(claim.equals("sub") ? subject.replace("?", STRANGER) : STRANGER));
        }
        Principal stranger = new Principal.Federated(name.provider(), values);
        for (Statement denial : statements.denials()) {
            if (denial.names(stranger) != Naming.NONE
                    && !choices(denial, stranger).isEmpty()
                    && isMet(denial, stranger)) {
                return false;
            }
        }
        for (Statement permission : statements.permissions()) {
            if (permission.grantsTo(stranger) != Naming.NONE && isMet(permission, stranger)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isMet(Statement statement, Principal stranger) {
        PolicyFacts facts = new GivenFacts(Map.of(), stranger, null);
        try {
            for (Condition condition : choices(statement, stranger)) {
                if (!condition.holds(facts)) {
                    return false;
                }
            }
            return true;
        } catch (RequestException e) {
            throw new IllegalStateException("facts that are given need no lookup that could fail", e);
        }
    }

    /** The conditions on the claims that tell customers apart. */
    private static List<Condition> choices(Statement statement, Principal stranger) {
        return statement.conditions().stream()
                .filter(condition ->
                        stranger.context().containsKey(condition.key().inLowerCase()))
                .toList();
    }
}

import { Stack, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { admin, answer, type Schema, useAdmin } from "../api/admin";
import type { Permission } from "../api/http";
import { nullIf } from "../api/queries";
import { sentence } from "../language/format";
import { causeOf } from "../ui/Failure";
import { common } from "../ui/texts";
import { PolicyLinks } from "./PolicyLinks";
import { t } from "./texts";

/** Explains why the person's own request was denied. */
export default function Denial({ permission }: { permission: Permission }) {
  const { data, error } = useAdmin("post", "/v1/explain", { body: permission });
  return <Reason explanation={data} error={error} ifAllowed={common.allowedByPolicies} />;
}

type Recorded = Pick<Schema["AuditRecord"], "code" | "operation" | "target" | "principal" | "key" | "from">;

async function explainRecorded({ operation, target, principal, key, from }: Recorded) {
  const question = { action: operation, resource: target, context: { "aws:SourceIp": from } };
  const ask = (sender: object) => answer(admin.POST("/v1/explain", { body: { ...question, ...sender } }));
  // A permanent key can have its own policy. The keys of sessions are not stored.
  const ofKey = key ? await ask({ accessKey: key }).catch(nullIf("NoSuchAccessKey")) : null;
  return ofKey?.principal === principal ? ofKey : ask({ user: principal });
}

/**
 * Decides a denied S3 request of a log again, with the present policies.
 * Unlike the recorded reason, this tells a tenant's administrator nothing about other tenants.
 */
export function RecordedDenial({ request }: { request: Recorded }) {
  const enabled = request.code === "AccessDenied" && request.principal.startsWith("arn:");
  const { data, error } = useQuery({
    queryKey: ["recorded-denial", request],
    queryFn: () => explainRecorded(request),
    enabled,
    gcTime: 0,
  });
  return (
    enabled && (
      <Stack gap={4} className="wraps">
        <Text size="sm" c="dimmed">
          {t.presentDecision}
        </Text>
        <Reason explanation={data} error={error} ifAllowed={t.allowedNow} />
      </Stack>
    )
  );
}

function Reason(props: { explanation: Schema["Explanation"] | undefined; error: unknown; ifAllowed: string }) {
  const { explanation, error, ifAllowed } = props;
  if (!explanation) return <Text size="sm">{error ? causeOf(error) : common.loading}</Text>;
  const allowed = explanation.decision === "ALLOWED";
  return (
    <>
      <Text size="sm" fw={500}>
        {allowed ? ifAllowed : sentence(explanation.why)}
      </Text>
      {allowed ? <Text size="sm">{explanation.note}</Text> : <PolicyLinks policies={explanation.policies} />}
    </>
  );
}

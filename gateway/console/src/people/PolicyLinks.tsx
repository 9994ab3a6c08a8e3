import { Anchor, Stack } from "@mantine/core";
import type { RouteName, Schema } from "../api/admin";
import { queries } from "../api/queries";
import { bucketAddress } from "../buckets/useBuckets";
import { sessionQuery } from "../session/sessionQuery";
import { usePermissions } from "../session/usePermissions";
import { address } from "../ui/useParameter";
import { accountPage, type HolderKind, isSelf, KINDS, pageOf } from "./entity";
import { t } from "./texts";

type Policy = Schema["DecidingPolicy"];

/** Leads to the policies behind a decision, as far as the person may read them. It also works in notices, which are outside the router and the session. */
export function PolicyLinks({ policies }: { policies: Policy[] }) {
  return (
    <Stack gap={4} align="flex-start">
      {policies.map((policy) =>
        policy.kind === "BUCKET" ? (
          <BucketLink key={policy.name} bucket={policy.name} />
        ) : (
          <IdentityLink key={JSON.stringify(policy)} {...policy} />
        ),
      )}
    </Stack>
  );
}

function PageLink({ to, children }: { to: string; children: string }) {
  return (
    <Anchor href={`#${to}`} size="sm" c="inherit" underline="always">
      {children}
    </Anchor>
  );
}

function BucketLink({ bucket }: { bucket: string }) {
  const can = usePermissions(bucket);
  const to = address(`${bucketAddress(bucket)}/settings`, { do: can("s3:PutBucketPolicy") ? "policy" : "" });
  return can("s3:GetBucketPolicy") && <PageLink to={to}>{t.open.bucket(bucket)}</PageLink>;
}

function IdentityLink({ kind, name, account, holderKind, holder }: Policy) {
  const session = queries.getQueryData<Schema["BrowserSession"]>(sessionQuery.queryKey);
  if (!session) return null;
  const link = (route: RouteName, to: string, title: string) =>
    session.routes.includes(route) && <PageLink to={to}>{title}</PageLink>;
  const owner = { kind: (holderKind || "user") as HolderKind, account, name: holder };
  const { noun } = KINDS[owner.kind];
  switch (kind) {
    case "MANAGED":
      return link("GetPolicy", pageOf({ kind: "policy", account, name }), t.open.managed(name));
    case "INLINE": {
      const to = address(`/people/${owner.kind}`, { account, name: holder, do: "inline", policy: name });
      return link(`Get${noun}Policy`, to, t.open.inline(name, holder));
    }
    case "KEY": {
      const page = holder ? pageOf(owner) : accountPage(account);
      return link("ListAccessKeys", isSelf(owner, session.sender) ? "/keys" : page, t.open.keys(holder || account));
    }
    default:
      return link(`List${noun}s`, pageOf(owner), t.open.all(holder));
  }
}

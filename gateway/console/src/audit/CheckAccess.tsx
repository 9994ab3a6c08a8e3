import { Button } from "@mantine/core";
import { Link } from "react-router";
import { t as people } from "../people/texts";
import { useSession } from "../session/useSession";
import { address } from "../ui/useParameter";

type Request = Record<"code" | "account" | "principal" | "operation" | "target", string>;

/** Leads from a denied S3 request to the policy that decides it. */
export function CheckAccess({ of: { code, account, principal, operation, target } }: { of: Request }) {
  const { may } = useSession();
  const { user, role, root } =
    /:(?:user\/(?:.*\/)?(?<user>.+)|assumed-role\/(?<role>[^/]+)\/.*|(?<root>root))$/.exec(principal)?.groups ?? {};
  const kind = user ? "user" : role ? "role" : root;
  if (code !== "AccessDenied" || !kind || !may("Explain")) return null;
  const to = address("/people/check", { account, kind, name: user ?? role, action: operation, resource: target });
  return (
    <Button component={Link} to={to} variant="default">
      {people.checkAccess}
    </Button>
  );
}

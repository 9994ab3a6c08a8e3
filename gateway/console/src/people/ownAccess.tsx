import { useQuery } from "@tanstack/react-query";
import { admin, answer, type Schema } from "../api/admin";
import { allItems, queries } from "../api/queries";
import { useSession } from "../session/useSession";
import { FormDialog } from "../ui/Dialog";
import { act, showDone } from "../ui/notices";
import { common } from "../ui/texts";
import { Warning } from "../ui/Warning";
import { about, type Entity, isSelf, KINDS, type Kind, ROUTES } from "./entity";
import type { Open } from "./parts";
import { t } from "./texts";
import { type Change, submitting } from "./useChanges";

type Sender = Schema["Sender"];

/** The names of the user or role that is signed in, and of the groups and managed policies that give it its access. */
async function sourcesOf({ account, user, arn }: Sender): Promise<Partial<Record<Kind, string[]>>> {
  const role = /:assumed-role\/([^/]+)/.exec(arn)?.[1];
  if (role) {
    // A role that may not read itself is still known by its name.
    const shown = await answer(admin.GET(ROUTES.role, about({ kind: "role", account, name: role }))).catch(() => null);
    return { role: [role], policy: shown ? [...shown.policies, shown.boundary] : [] };
  }
  if (!user) return { user: [""] };
  const shown = await answer(admin.GET(ROUTES.user, about({ kind: "user", account, name: user }))).catch(() => null);
  if (!shown) return { user: [user] };
  const ofGroups = (shown.groupPolicies ?? []).flatMap(({ name, inline }) => (inline ? [] : [name]));
  return { user: [user], group: shown.groups, policy: [...shown.policies, ...ofGroups, shown.boundary] };
}

const sourcesQuery = (sender: Sender) => ({ queryKey: ["own-access"], queryFn: () => sourcesOf(sender) });

const inOwnAccount = (entity: Entity | undefined, { account, accountId }: Sender): entity is Entity =>
  entity?.account === account || entity?.account === accountId;

/** Only a signed-in root has the empty name; for anything else it is that of a field that is still empty. */
const isAmong = ({ kind, name }: Entity, sources: Awaited<ReturnType<typeof sourcesOf>> | undefined) =>
  (kind === "user" || name !== "") && !!sources?.[kind]?.some((own) => own.toLowerCase() === name.toLowerCase());

/** Warns if one of the changes can take access from the person who makes it. */
export function OwnAccessWarning({ changes }: { changes: Change[] }) {
  const { sender } = useSession();
  const affected = changes.map((change) => change.affects).filter((entity) => inOwnAccount(entity, sender));
  const { data } = useQuery({ ...sourcesQuery(sender), enabled: affected.length > 0 });
  return affected.some((entity) => isAmong(entity, data)) && <LockOutWarning />;
}

async function hasColleague(sender: Sender): Promise<boolean> {
  const { account, operator } = sender;
  const users = await allItems<Pick<Schema["FoundUser"], "account" | "name" | "enabled" | "operator">>(
    async (after) => {
      const query = { operators: true, after };
      if (operator === "TENANT_ADMIN") return answer(admin.GET("/v1/users", { params: { query } }));
      const page = await answer(admin.GET(KINDS.user.list, { params: { path: { account }, query } }));
      return { ...page, items: page.items.map((user) => ({ ...user, account })) };
    },
  );
  return users.some((user) => user.enabled && user.operator === operator && !isSelf({ ...user, kind: "user" }, sender));
}

function LockOutWarning() {
  const { sender } = useSession();
  const { data: replaceable } = useQuery({
    queryKey: ["has-colleague"],
    queryFn: () => hasColleague(sender),
    enabled: sender.operator === "TENANT_ADMIN" || sender.operator === "FULL",
  });
  const alone = sender.operator === "FULL" ? t.onlyOperator : t.onlyAdministrator(sender.tenant);
  return (
    <Warning title={t.ownAccess}>
      {t.mayLockOut} {replaceable === false && alone}
    </Warning>
  );
}

/** Like `apply`, but asks first if the change affects the person's own access, because they may be unable to undo it. */
export function useRemoval(open: Open) {
  const { sender } = useSession();
  return (change: Change, title: string, done: string, undo: Change) =>
    act(async () => {
      const { affects } = change;
      const report = () => showDone(done, undo.run);
      if (!inOwnAccount(affects, sender) || !isAmong(affects, await queries.fetchQuery(sourcesQuery(sender)))) {
        return change.run().then(report);
      }
      open((close) => (
        <FormDialog
          title={title}
          submit={common.remove}
          destructive
          {...submitting(change)}
          onClose={close}
          onDone={() => {
            close();
            report();
          }}
        >
          <LockOutWarning />
        </FormDialog>
      ));
    });
}

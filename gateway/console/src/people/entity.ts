import type { Schema } from "../api/admin";
import { useSession } from "../session/useSession";
import { address, useParameter } from "../ui/useParameter";

export type HolderKind = "user" | "group" | "role";
export type Kind = HolderKind | "policy";

/** A user, group, role or policy of an account. */
export interface Entity<K extends Kind = Kind> {
  kind: K;
  account: string;
  name: string;
}

/** An entity that can have policies. */
export type Holder = Entity<HolderKind>;

/** Each kind's list in the admin API, its noun in the names of routes, and its tab. */
export const KINDS = {
  user: { list: "/v1/accounts/{account}/users", noun: "User", tab: "/people" },
  group: { list: "/v1/accounts/{account}/groups", noun: "Group", tab: "/people/groups" },
  role: { list: "/v1/accounts/{account}/roles", noun: "Role", tab: "/people/roles" },
  policy: { list: "/v1/accounts/{account}/policies", noun: "Policy", tab: "/people/policies" },
} as const;

export const ROUTES = {
  user: "/v1/accounts/{account}/users/{user}",
  group: "/v1/accounts/{account}/groups/{group}",
  role: "/v1/accounts/{account}/roles/{role}",
  policy: "/v1/accounts/{account}/policies/{policy}",
} as const;

/** The parameters of any route about the entity, or about one of its policies. */
export function about({ account, name }: Entity, policy = name) {
  return { params: { path: { account, user: name, group: name, role: name, policy } } };
}

export const pageOf = ({ kind, account, name }: Entity) => address(`/people/${kind}`, { account, name });
export const listOf = ({ kind, account }: Entity) => address(KINDS[kind].tab, { account });
export const accountPage = (account: string) => address("/people/account", { account });
export const bucketLimitsPage = (bucket: string) => address("/quotas", { bucket });
export const tenantPage = (name: string) => address("/tenants/tenant", { name });

export const isSelf = ({ kind, account, name }: Entity, sender: Schema["Sender"]) =>
  kind === "user" &&
  [sender.account, sender.accountId].includes(account) &&
  name.toLowerCase() === sender.user.toLowerCase();

/** The account that the address names, or else the person's own. */
export function useAccount(): string {
  const { sender } = useSession();
  return useParameter("account")[0] || sender.account;
}

/** The entity whose page is open. */
export function useEntity<K extends Kind>(kind: K): Entity<K> {
  return { kind, account: useAccount(), name: useParameter("name")[0] };
}

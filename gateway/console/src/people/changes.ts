import { admin, type Schema } from "../api/admin";
import { shell } from "../ui/Command";
import { about, type Entity, type Holder, KINDS, ROUTES } from "./entity";
import type { Change } from "./useChanges";

type User = Entity<"user">;
export type OperatorRole = Schema["ListedUser"]["operator"];

/** `coffer admin KIND VERB NAME … --account ACCOUNT` */
function command({ kind, account, name }: Entity, verb: string, ...words: (string | string[])[]) {
  return shell(`coffer admin ${kind} ${verb}`, name, words, "--account", account);
}

function policyCommand({ kind, account, name }: Holder, verb: string, ...words: string[]) {
  return shell(`coffer admin policy ${verb}`, words, `--${kind}`, name, "--account", account);
}

function piped(document: string, into: string) {
  return `${shell("printf %s", document.replace(/\s*\n\s*/g, " "))} | ${into}`;
}

const described = (description: string) => description && ["--description", description];

export const create = (entity: Entity<"user" | "group">, description: string): Change => ({
  command: command(entity, "create", described(description)),
  run: () => admin.POST(KINDS[entity.kind].list, { ...about(entity), body: { name: entity.name, description } }),
});

export const createRole = (role: Entity<"role">, description: string, trustPolicy: string): Change => ({
  command: piped(trustPolicy, command(role, "create", "-", described(description))),
  run: () => admin.POST(KINDS.role.list, { ...about(role), body: { name: role.name, description, trustPolicy } }),
});

export const createPolicy = (policy: Entity<"policy">, description: string, document: string): Change => ({
  command: piped(document, command(policy, "create", "-", described(description))),
  run: () => admin.POST(KINDS.policy.list, { ...about(policy), body: { name: policy.name, description, document } }),
});

/** A user is deleted together with its keys. */
export const remove = (entity: Entity): Change => ({
  affects: entity,
  command: command(entity, "delete", entity.kind === "user" ? "--force" : ""),
  run: () =>
    entity.kind === "user"
      ? admin.DELETE(ROUTES.user, { params: { ...about(entity).params, query: { force: true } } })
      : admin.DELETE(ROUTES[entity.kind], about(entity)),
});

export const switchUser = (user: User, verb: "enable" | "disable"): Change => ({
  command: command(user, verb),
  run: () => admin.POST(`${ROUTES.user}/${verb}`, about(user)),
});

export const setPassword = (user: User, password: string, temporary = false): Change => ({
  command: command(user, "password", temporary ? "--temporary" : ""),
  run: () => admin.PUT(`${ROUTES.user}/password`, { ...about(user), body: { password, temporary } }),
});

export const removePassword = (user: User): Change => ({
  affects: user,
  command: command(user, "password", "--remove"),
  run: () => admin.DELETE(`${ROUTES.user}/password`, about(user)),
});

export const addSshKey = (user: User, publicKey: string): Change => ({
  command: shell("coffer admin ssh-key add", user.name, "id_ed25519.pub", "--account", user.account),
  run: () => admin.POST(`${ROUTES.user}/ssh-keys`, { ...about(user), body: { publicKey } }),
});

export const removeSshKey = ({ account, name }: User, id: string): Change => ({
  command: shell("coffer admin ssh-key delete", name, id, "--account", account),
  run: () => admin.DELETE(`${ROUTES.user}/ssh-keys/{id}`, { params: { path: { account, user: name, id } } }),
});

export const setOperator = (user: User, role: OperatorRole): Change => ({
  affects: user,
  command: command(user, "operator", role.toLowerCase().replace("_", "-")),
  run: (headers) => admin.PUT(`${ROUTES.user}/operator`, { ...about(user), headers, body: { role } }),
});

export const revokeSessions = (holder: Entity<"user" | "role">): Change => ({
  command: command(holder, "revoke-sessions"),
  run: () => admin.POST(`${ROUTES[holder.kind]}/revoke-sessions`, about(holder)),
});

export const join = (account: string, group: string, user: string): Change => ({
  affects: { kind: "user", account, name: user },
  command: shell("coffer admin group add", group, user, "--account", account),
  run: () => admin.PUT(`${ROUTES.group}/members/{user}`, { params: { path: { account, group, user } } }),
  revert: () => leave(account, group, user).run(),
});

export const leave = (account: string, group: string, user: string): Change => ({
  affects: { kind: "user", account, name: user },
  command: shell("coffer admin group remove", group, user, "--account", account),
  run: () => admin.DELETE(`${ROUTES.group}/members/{user}`, { params: { path: { account, group, user } } }),
});

export const setTrustPolicy = (role: Entity<"role">, trustPolicy: string): Change => ({
  affects: role,
  command: piped(trustPolicy, command(role, "trust", "-")),
  run: (headers) => admin.PUT(`${ROUTES.role}/trust-policy`, { ...about(role), headers, body: { trustPolicy } }),
});

export const updatePolicy = (policy: Entity<"policy">, document: string): Change => ({
  affects: policy,
  command: piped(document, command(policy, "update", "-")),
  run: (headers) => admin.PUT(ROUTES.policy, { ...about(policy), headers, body: { document } }),
});

export const attach = (holder: Holder, policy: string): Change => ({
  affects: holder,
  command: policyCommand(holder, "attach", policy),
  run: () => admin.PUT(`${ROUTES[holder.kind]}/policies/{policy}`, about(holder, policy)),
  revert: () => detach(holder, policy).run(),
});

export const detach = (holder: Holder, policy: string): Change => ({
  affects: holder,
  command: policyCommand(holder, "detach", policy),
  run: () => admin.DELETE(`${ROUTES[holder.kind]}/policies/{policy}`, about(holder, policy)),
});

export const putInline = (holder: Holder, policy: string, document: string): Change => ({
  affects: holder,
  command: piped(document, policyCommand(holder, "put-inline", policy, "-")),
  run: (headers) =>
    admin.PUT(`${ROUTES[holder.kind]}/inline-policies/{policy}`, {
      ...about(holder, policy),
      headers,
      body: { document },
    }),
});

export const deleteInline = (holder: Holder, policy: string): Change => ({
  affects: holder,
  command: policyCommand(holder, "delete-inline", policy),
  run: (headers) =>
    admin.DELETE(`${ROUTES[holder.kind]}/inline-policies/{policy}`, { ...about(holder, policy), headers }),
});

/** The empty name removes the boundary. */
export const setBoundary = (holder: Entity<"user" | "role">, policy: string): Change => ({
  affects: holder,
  command: policyCommand(holder, policy ? "set-boundary" : "remove-boundary", policy),
  run: (headers) =>
    policy
      ? admin.PUT(`${ROUTES[holder.kind]}/boundary/{policy}`, { ...about(holder, policy), headers })
      : admin.DELETE(`${ROUTES[holder.kind]}/boundary`, about(holder)),
});

import { admin, type Schema } from "../../api/admin";
import { shell } from "../../ui/Command";
import type { Change } from "../useChanges";

const ACCOUNT = "/v1/accounts/{account}";

export const inAccount = (account: string) => ({ params: { path: { account } } });

export const createAccount = (name: string, email: string, tenant: string): Change => ({
  command: shell("coffer admin account create", name, email && ["--email", email], tenant && ["--tenant", tenant]),
  run: () => admin.POST("/v1/accounts", { body: { name, email, tenant } }),
});

export const switchAccount = (account: string, verb: "enable" | "disable"): Change => ({
  command: shell(`coffer admin account ${verb}`, account),
  run: () => admin.POST(`${ACCOUNT}/${verb}`, inAccount(account)),
});

export const deleteAccount = (account: string): Change => ({
  command: shell("coffer admin account delete", account, "--force"),
  run: () => admin.DELETE(ACCOUNT, { params: { path: { account }, query: { force: true } } }),
});

export const moveAccount = (account: string, tenant: string): Change => ({
  command: shell("coffer admin account move", account, tenant) + (tenant ? "" : " ''"),
  run: () => admin.PUT(`${ACCOUNT}/tenant`, { ...inAccount(account), body: { tenant } }),
});

export const setRootPassword = (account: string, password: string): Change => ({
  command: shell("coffer admin account password", account),
  run: () => admin.PUT(`${ACCOUNT}/password`, { ...inAccount(account), body: { password } }),
});

export const removeRootPassword = (account: string): Change => ({
  affects: { kind: "user", account, name: "" },
  command: shell("coffer admin account password", account, "--remove"),
  run: () => admin.DELETE(`${ACCOUNT}/password`, inAccount(account)),
});

export const setOwnership = (account: string, ownership: string): Change => ({
  command: shell("coffer admin account set", account, "--ownership", ownership),
  run: () => admin.PUT(`${ACCOUNT}/ownership`, { ...inAccount(account), body: { ownership } }),
});

type Block = Omit<Schema["AccountBlock"], "revision">;

export function setBlock(account: string, block: Block): Change {
  const flags = Object.entries(block).flatMap(([flag, set]) => (set ? [flag] : []));
  const route = `${ACCOUNT}/public-access-block` as const;
  return {
    command: shell("coffer admin account block", account, flags.length ? flags : "none"),
    run: (headers) =>
      flags.length
        ? admin.PUT(route, { ...inAccount(account), headers, body: block })
        : admin.DELETE(route, { ...inAccount(account), headers }),
  };
}

import { admin, answer, useAdmin } from "../api/admin";
import { type Condition, NONE, revised } from "../api/revisions";
import { count } from "../language/format";
import { shell } from "../ui/Command";
import { t } from "./texts";

export interface Definition {
  url: string;
  format: string;
  user: string;
  password: string;
  ca: string;
  certificate: string;
  key: string;
  timeout: string;
  setAside: boolean;
}

const ofCluster = (target: string) => ({ params: { path: { target } } });
const ofAccount = (target: string) => ({ params: { path: { account: "-", target } } });

/** The calls for the targets of the cluster, and for those of the signed-in account. */
export const OWNERS = {
  cluster: {
    list: () => admin.GET("/v1/event-targets"),
    put: (name: string, body: Definition, headers: Condition, accounts: string) =>
      admin.PUT("/v1/event-targets/{target}", { ...ofCluster(name), headers, body: { ...body, accounts } }),
    test: (name: string) => admin.POST("/v1/event-targets/{target}/test", ofCluster(name)),
    resend: (name: string, after: string) =>
      admin.POST("/v1/event-targets/{target}/resend", { ...ofCluster(name), body: { after } }),
    discard: (name: string) => admin.DELETE("/v1/event-targets/{target}/set-aside", ofCluster(name)),
    remove: (name: string) => admin.DELETE("/v1/event-targets/{target}", ofCluster(name)),
    command: (verb: string) => shell("coffer admin event", verb),
  },
  account: {
    list: () => admin.GET("/v1/accounts/{account}/event-targets", { params: { path: { account: "-" } } }),
    put: (name: string, body: Definition, headers: Condition) =>
      admin.PUT("/v1/accounts/{account}/event-targets/{target}", { ...ofAccount(name), headers, body }),
    test: (name: string) => admin.POST("/v1/accounts/{account}/event-targets/{target}/test", ofAccount(name)),
    resend: (name: string, after: string) =>
      admin.POST("/v1/accounts/{account}/event-targets/{target}/resend", { ...ofAccount(name), body: { after } }),
    discard: (name: string) => admin.DELETE("/v1/accounts/{account}/event-targets/{target}/set-aside", ofAccount(name)),
    remove: (name: string) => admin.DELETE("/v1/accounts/{account}/event-targets/{target}", ofAccount(name)),
    command: (verb: string) => shell("coffer admin event", verb, "--account", "-"),
  },
};

export type Owner = keyof typeof OWNERS;

/** The parts of a target's definition that are no secret. */
export async function readTarget(owner: Owner, name: string) {
  const found = (await answer(OWNERS[owner].list())).items.find((one) => one.name === name && one.owner === owner);
  if (!found) return { document: undefined, revision: NONE };
  const { url, format, accounts, timeout, setAside, revision } = found;
  return revised({ url, format, accounts: accounts.join(", "), timeout, setAside, revision });
}

/** Sends all events that were set aside, and fails if the target refuses any. */
export async function resend(owner: Owner, name: string) {
  let refused = 0;
  let failure = "";
  let after = "";
  do {
    const part = await answer(OWNERS[owner].resend(name, after));
    refused += part.refused;
    failure = part.failure || failure;
    after = part.next;
  } while (after);
  if (refused > 0) throw new Error(t.stillRefused(count(refused), failure));
}

/** The targets that the buckets of the signed-in account may use. */
export function useUsableTargets() {
  return useAdmin("get", "/v1/accounts/{account}/event-targets", { params: { path: { account: "-" } } });
}

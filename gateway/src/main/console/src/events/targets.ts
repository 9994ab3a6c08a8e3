import { admin, useAdmin } from "../api/admin";
import { shell } from "../ui/Command";

export interface Definition {
  url: string;
  format: string;
  user: string;
  password: string;
  ca: string;
}

const ofCluster = (target: string) => ({ params: { path: { target } } });
const ofAccount = (target: string) => ({ params: { path: { account: "-", target } } });

/** The calls for the targets of the cluster, and for those of the signed-in account. */
export const OWNERS = {
  cluster: {
    put: (name: string, body: Definition, accounts: string) =>
      admin.PUT("/v1/event-targets/{target}", { ...ofCluster(name), body: { ...body, accounts } }),
    test: (name: string) => admin.POST("/v1/event-targets/{target}/test", ofCluster(name)),
    remove: (name: string) => admin.DELETE("/v1/event-targets/{target}", ofCluster(name)),
    command: (verb: string) => shell("coffer admin event", verb),
  },
  account: {
    put: (name: string, body: Definition) =>
      admin.PUT("/v1/accounts/{account}/event-targets/{target}", { ...ofAccount(name), body }),
    test: (name: string) => admin.POST("/v1/accounts/{account}/event-targets/{target}/test", ofAccount(name)),
    remove: (name: string) => admin.DELETE("/v1/accounts/{account}/event-targets/{target}", ofAccount(name)),
    command: (verb: string) => shell("coffer admin event", verb, "--account", "-"),
  },
};

export type Owner = keyof typeof OWNERS;

/** The targets that the buckets of the signed-in account may use. */
export function useUsableTargets() {
  return useAdmin("get", "/v1/accounts/{account}/event-targets", { params: { path: { account: "-" } } });
}

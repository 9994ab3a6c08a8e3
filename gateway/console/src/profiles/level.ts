import { admin, answer, type Schema } from "../api/admin";
import type { Condition } from "../api/revisions";
import { shell } from "../ui/Command";

export type Setting = Schema["ListedSwitch"];
export type LevelState = Schema["LevelSwitches"];

/** A level that can have a profile and settings. The cluster has no name. */
export interface Level {
  kind: "cluster" | "tenant" | "account";
  name?: string;
}

export const LEVELS = {
  cluster: { route: "/v1/profile", change: "PatchClusterProfile" },
  tenant: { route: "/v1/tenants/{tenant}/profile", change: "PatchTenantProfile" },
  account: { route: "/v1/accounts/{account}/profile", change: "PatchAccountProfile" },
} as const;

const FROM_THE_TOP = ["cluster", "tenant", "account", "bucket"];

export const accepts = (level: Level, setting: Setting) =>
  FROM_THE_TOP.indexOf(level.kind) <= FROM_THE_TOP.indexOf(setting.level);

const optionsFor = ({ name = "" }: Level) => ({ params: { path: { tenant: name, account: name } } });

export function readLevel(level: Level): Promise<LevelState> {
  return level.kind === "cluster"
    ? answer(admin.GET(LEVELS.cluster.route))
    : answer(admin.GET(LEVELS[level.kind].route, optionsFor(level)));
}

type Patch = { profile?: string; switches?: Record<string, string>; unset?: string };

function patch(level: Level, verb: "set" | "unset", word: string, body: Patch) {
  return {
    command: shell(`coffer admin profile ${verb}`, level.name && [`--${level.kind}`, level.name], word),
    run: (headers?: Condition): Promise<LevelState> =>
      level.kind === "cluster"
        ? answer(admin.PATCH(LEVELS.cluster.route, { headers, body }))
        : answer(admin.PATCH(LEVELS[level.kind].route, { ...optionsFor(level), headers, body })),
  };
}

export type LevelChange = ReturnType<typeof patch>;

/** The empty name removes the level's profile. */
export const setProfile = (level: Level, profile: string) =>
  patch(level, profile ? "set" : "unset", profile || "profile", { profile });

export const setSetting = (level: Level, name: string, value: string) =>
  patch(level, "set", `${name}=${value}`, { switches: { [name]: value } });

export const unsetSetting = (level: Level, name: string) => patch(level, "unset", name, { unset: name });

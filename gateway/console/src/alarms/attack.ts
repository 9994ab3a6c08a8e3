import { type Schema, useAdmin } from "../api/admin";
import { useSession } from "../session/useSession";

/**
 * The parts of an alarm about unusual losses. Its remedy has a command for each remaining step. Only those have the exact moment, and tell a deleted
 * bucket from its successor.
 */
export function partsOf({ remedy }: Pick<Schema["ListedCause"], "remedy">) {
  const bucket = /'coffer admin (?:bucket rollback|bucket timeline|alarm acknowledge) ([^\s']+)/.exec(remedy)?.[1];
  const at = / --to ([^\s']+)/.exec(remedy)?.[1];
  const keys = [...remedy.matchAll(/'coffer admin key disable ([^\s']+)/g)].flatMap(([, key]) => key ?? []);
  return { bucket, at, keys };
}

/** The remedy of an acknowledged alarm no longer has this step. */
export const awaitsAcknowledgement = ({ remedy }: Pick<Schema["ListedCause"], "remedy">) =>
  remedy.includes("'coffer admin alarm acknowledge ");

/** The bucket that an alarm's id names. An id is neither reworded nor translated. */
export const bucketOf = ({ id }: Pick<Schema["ListedCause"], "id">) => /^\w+ bucket (\S+)/.exec(id)?.[1];

/** The buckets with unusual losses. */
export const attackedIn = (health: Schema["HealthReport"] | undefined) => [
  ...new Set(
    health?.causes.filter(({ kind }) => kind === "UNUSUAL_LOSSES").flatMap((one) => partsOf(one).bucket ?? []),
  ),
];

/** The same for an operator, from the answer that the header's badge keeps fresh. */
export const useAttacked = () =>
  attackedIn(useAdmin("get", "/v1/health", undefined, { enabled: useSession().may("GetHealth") }).data);

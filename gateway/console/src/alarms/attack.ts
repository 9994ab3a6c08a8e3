import { type Schema, useAdmin } from "../api/admin";
import { useSession } from "../session/useSession";

/** The parts of an alarm about unusual losses. Only the command in its remedy has the exact moment, and tells a deleted bucket from its successor. */
export function partsOf({ remedy }: Pick<Schema["ListedCause"], "remedy">) {
  const [, bucket, at] = /'coffer admin bucket rollback (\S+) --to ([^\s']+)/.exec(remedy) ?? [];
  return { bucket, at };
}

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

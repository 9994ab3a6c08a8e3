import { useSession } from "../session/useSession";

export interface KeyOwner {
  account: string;
  /** Undefined for the account's own keys. */
  user?: string;
}

/** The owner of the signed-in person's keys; undefined for the session of a role, which has none. */
export function useOwnKeys(): KeyOwner | undefined {
  const { account, user, arn } = useSession().sender;
  return user || arn.endsWith(":root") ? { account, user: user || undefined } : undefined;
}

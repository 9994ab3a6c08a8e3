import { t } from "./texts";

/** A short name such as `ann@lab`, in place of the ARN. */
export function senderOf({ account, principal, claimed }: { account: string; principal: string; claimed?: string }) {
  if (!account) return principal || (claimed ? t.claims(claimed) : t.anonymous);
  const name = /:(?:user\/(?:.*\/)?|assumed-role\/|federated-user\/)(.+)$/.exec(principal)?.[1];
  return name ? `${name}@${account}` : account;
}

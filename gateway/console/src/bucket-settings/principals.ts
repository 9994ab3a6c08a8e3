import { admin, answer, type Schema } from "../api/admin";
import { isRefusal } from "../api/http";
import { t } from "./texts";

type Sender = Schema["Sender"];

const ACCOUNT_ID = /^\d{12}$/;

/**
 * Turns any name that the console shows into a principal of a policy: an account's name or id, an ARN,
 * a user such as `ann@lab`, or a role's session such as `reader/nightly@lab`, which stands for its role.
 */
export async function principalOf(text: string, sender: Sender): Promise<string> {
  if (text === "*" || text.startsWith("arn:")) return text;
  // The name of a user may be an e-mail address.
  const [, member, accountName = text] = /^(.+)@([^@]+)$/.exec(text) ?? [];
  const account = await accountIdOf(accountName, sender);
  return member ? arnOf(account, member) : account;
}

async function accountIdOf(account: string, sender: Sender): Promise<string> {
  if (ACCOUNT_ID.test(account)) return account;
  if (account === sender.account) return sender.accountId;
  try {
    return (await answer(admin.GET("/v1/accounts/{account}", { params: { path: { account } } }))).accountId;
  } catch (error) {
    throw isRefusal(error, "AccessDenied") ? new Error(t.needsId) : error;
  }
}

/** An ARN includes a path, which only the server knows. For those who may not ask, it is taken to be empty, and the server checks that on saving. */
async function arnOf(account: string, member: string): Promise<string> {
  const [name = "", session] = member.split("/");
  const found = session
    ? answer(admin.GET("/v1/accounts/{account}/roles/{role}", { params: { path: { account, role: name } } }))
    : answer(admin.GET("/v1/accounts/{account}/users/{user}", { params: { path: { account, user: name } } }));
  try {
    return (await found).arn;
  } catch (error) {
    if (!isRefusal(error, "AccessDenied") && !isRefusal(error, "NoSuchAccount")) throw error;
    return `arn:aws:iam::${account}:${session ? "role" : "user"}/${name}`;
  }
}

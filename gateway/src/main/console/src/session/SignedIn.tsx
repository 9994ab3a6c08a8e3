// PLACEHOLDER
import type { ReactNode } from "react";
import { useAdmin } from "../api/admin";
import { SessionContext } from "./useSession";

export function SignedIn({ children }: { children: ReactNode }) {
  const { data } = useAdmin("get", "/v1/session");
  return data ? <SessionContext value={data}>{children}</SessionContext> : null;
}

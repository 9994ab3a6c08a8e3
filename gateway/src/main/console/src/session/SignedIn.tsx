import { useQuery } from "@tanstack/react-query";
import { lazy, type ReactNode, Suspense, useEffect } from "react";
import { admin, answer } from "../api/admin";
import { useSessionExpired } from "../api/expiry";
import { expectHolder } from "../api/http";
import { lastHolder } from "./holder";
import { useNewsOfOtherTabs } from "./tabs";
import { SessionContext, useSession } from "./useSession";

const SignInPage = lazy(() => import("./SignInPage"));
const SignInAgain = lazy(() => import("./SignInAgain"));
const ProviderReturn = lazy(() => import("./ProviderReturn"));

/** A page stays with its first person, even if another one signs in in another tab. */
let holderOfPage: string | undefined;

async function fetchSession() {
  const headers = { "X-Coffer-Session": holderOfPage ?? lastHolder.get() };
  const session = await answer(admin.GET("/v1/session", { headers }));
  holderOfPage ??= session.holder;
  expectHolder(holderOfPage);
  return session;
}

/** Shows its children to a signed-in person, and the sign-in page to anybody else. */
export function SignedIn({ children }: { children: ReactNode }) {
  const returned = new URLSearchParams(location.search).has("state");
  const { data, error, isFetched } = useQuery({ queryKey: ["session"], queryFn: fetchSession, enabled: !returned });
  if (!data) return <Suspense>{returned ? <ProviderReturn /> : isFetched && <SignInPage failure={error} />}</Suspense>;
  return (
    <SessionContext value={data}>
      {children}
      <Renewal />
    </SessionContext>
  );
}

const reload = () => location.reload();

/** Renews the session while the page is open, and asks for a sign-in once it has ended. */
function Renewal() {
  const { renewEveryMillis } = useSession();
  const expired = useSessionExpired();
  useNewsOfOtherTabs("signed-out", reload);
  useEffect(() => {
    if (expired) return;
    // The next renewal repeats a failed one in time.
    const renew = () => void admin.POST("/v1/session/renew").catch(() => undefined);
    renew();
    const timer = setInterval(renew, renewEveryMillis);
    return () => clearInterval(timer);
  }, [expired, renewEveryMillis]);
  return <Suspense>{expired && <SignInAgain />}</Suspense>;
}

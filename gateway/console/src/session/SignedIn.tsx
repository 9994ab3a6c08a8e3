import { Text } from "@mantine/core";
import { useTimeout } from "@mantine/hooks";
import { useQuery } from "@tanstack/react-query";
import { lazy, type ReactNode, Suspense, useEffect, useState } from "react";
import { admin } from "../api/admin";
import { useSessionExpired } from "../api/expiry";
import { isRefusal } from "../api/http";
import { t } from "../shell/texts";
import { useNewsOfOtherTabs } from "./lastSession";
import { sessionQuery } from "./sessionQuery";
import { useIsSecretShown } from "./shownSecrets";
import { SessionContext, useSession } from "./useSession";

const SignInPage = lazy(() => import("./SignInPage"));
const SignInAgain = lazy(() => import("./SignInAgain"));
const ProviderReturn = lazy(() => import("./ProviderReturn"));

const RETRY_MILLIS = 5000;

/** Shows its children to a signed-in person, and the sign-in page to anybody else. */
export function SignedIn({ children }: { children: ReactNode }) {
  const returned = new URLSearchParams(location.search).has("state");
  const { data, error, failureReason, isFetched } = useQuery({
    ...sessionQuery,
    enabled: !returned,
    // After an outage, the page continues by itself.
    refetchInterval: ({ state }) => !state.data && isRefusal(state.error, "ServiceUnavailable") && RETRY_MILLIS,
  });
  // Each try hangs for long while the metadata are unreachable, so the first failure is shown at once, and stays during the next.
  const [failure, setFailure] = useState<unknown>();
  const latest = failureReason ?? error;
  if (latest && latest !== failure) setFailure(latest);
  if (!data) {
    const first = isFetched || failure ? <SignInPage failure={failure} /> : <Waiting />;
    return <Suspense>{returned ? <ProviderReturn /> : first}</Suspense>;
  }
  return (
    <SessionContext value={data}>
      {children}
      <Renewal />
    </SessionContext>
  );
}

/** A prompt answer leaves the page blank, so that nothing flickers. */
function Waiting() {
  const [late, setLate] = useState(false);
  useTimeout(() => setLate(true), 1500, { autoInvoke: true });
  return (
    <Text role="status" c="dimmed" ta="center" p="xl" mt="30vh">
      {late && t.waitingForStore}
    </Text>
  );
}

const reload = () => location.reload();

/** Renews the session while the page is open, and asks for a sign-in once it has ended. */
function Renewal() {
  const { renewEveryMillis } = useSession();
  const expired = useSessionExpired();
  const secretShown = useIsSecretShown();
  useNewsOfOtherTabs("signed-out", reload);
  useEffect(() => {
    if (expired) return;
    // The next renewal repeats a failed one in time.
    const renew = () => void admin.POST("/v1/session/renew").catch(() => undefined);
    renew();
    const timer = setInterval(renew, renewEveryMillis);
    return () => clearInterval(timer);
  }, [expired, renewEveryMillis]);
  return <Suspense>{expired && !secretShown && <SignInAgain />}</Suspense>;
}

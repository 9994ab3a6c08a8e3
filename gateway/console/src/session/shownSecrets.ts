import { useEffect, useSyncExternalStore } from "react";

let shown = 0;
const listeners = new Set<() => void>();

function count(change: number) {
  shown += change;
  for (const listener of listeners) listener();
}

function subscribe(listener: () => void) {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** Keeps the request for a new sign-in from covering a component whose secret is shown only once. */
export function useShowingSecret() {
  useEffect(() => {
    count(1);
    return () => count(-1);
  }, []);
}

export const useIsSecretShown = () => useSyncExternalStore(subscribe, () => shown > 0);

import { type ReactNode, useEffect, useState } from "react";
import { useParameter } from "./useParameter";

/** Holds a page's open dialog: render `dialog`, and call `open((close) => <FormDialog onClose={close} … />)`. */
export function useDialog(): [dialog: ReactNode, open: (render: (close: () => void) => ReactNode) => void] {
  const [dialog, setDialog] = useState<ReactNode>(null);
  return [dialog, (render) => setDialog(render(() => setDialog(null)))];
}

/**
 * Runs a task of the palette or of a remedy, which leads to the page with `?do=NAME`, as soon as the page is `ready`.
 * Anybody can send a person such an address, so the task must change nothing by itself.
 */
export function useRequestedAction(name: string, run: () => void, ready = true) {
  const [requested, setRequested] = useParameter("do");
  useEffect(() => {
    if (requested !== name || !ready) return;
    setRequested("");
    run();
  });
}

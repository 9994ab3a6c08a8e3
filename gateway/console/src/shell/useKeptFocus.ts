import { useEffect } from "react";

const REGIONS = "section, [role=dialog], main";

/** Menus and dialogs return the focus by themselves within this time. */
const PATIENCE_MILLIS = 100;

const isUsable = (element: HTMLElement) => element.isConnected && !element.matches(":disabled");

/**
 * If the focused element is removed or disabled, the focus goes to the nearest region around it, instead of to the top of the document.
 * It returns to a button that is enabled again, unless the person has moved it meanwhile.
 */
export function useKeptFocus() {
  useEffect(() => {
    let last: HTMLElement | undefined;
    let regions: HTMLElement[] = [];
    let standIn: HTMLElement | undefined;
    let wasUnusable = false;
    let timer: number | undefined;
    const note = ({ target }: FocusEvent) => {
      if (!(target instanceof HTMLElement) || target === standIn) return;
      last = target;
      standIn = undefined;
      wasUnusable = false;
      regions = [...document.querySelectorAll<HTMLElement>(REGIONS)].filter((each) => each.contains(target)).reverse();
    };
    const repair = () => {
      timer = undefined;
      const active = document.activeElement;
      if (!last) return;
      if (isUsable(last)) {
        if (wasUnusable && (active === standIn || active === document.body)) last.focus({ preventScroll: true });
      } else if (active === document.body || active === last) {
        const fallbacks = document.querySelectorAll<HTMLElement>("[role=dialog], main");
        standIn = regions.find(isUsable) ?? fallbacks[fallbacks.length - 1];
        standIn?.setAttribute("tabindex", "-1");
        standIn?.focus({ preventScroll: true });
      }
    };
    const changes = new MutationObserver(() => {
      wasUnusable ||= !!last && !isUsable(last);
      timer ??= window.setTimeout(repair, PATIENCE_MILLIS);
    });
    changes.observe(document.body, { subtree: true, childList: true, attributeFilter: ["disabled"] });
    document.addEventListener("focusin", note);
    return () => {
      changes.disconnect();
      clearTimeout(timer);
      document.removeEventListener("focusin", note);
    };
  }, []);
}

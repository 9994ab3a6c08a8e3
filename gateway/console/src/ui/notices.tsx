import { Button, Group } from "@mantine/core";
import { notifications } from "@mantine/notifications";
import { Check } from "lucide-react";
import { queries } from "../api/queries";
import { Failure } from "./Failure";
import { Prose } from "./Prose";
import { common } from "./texts";

const closeButtonProps = { "aria-label": common.close };

export function showFailure(error: unknown, title?: string) {
  notifications.show({
    title,
    message: <Failure error={error} />,
    color: "transparent",
    autoClose: false,
    closeButtonProps,
  });
}

/** Confirms a change, and offers to undo it. */
export function showDone(text: string, undo?: () => Promise<unknown>) {
  const revert = (change: () => Promise<unknown>) => {
    notifications.hide(id);
    void act(change);
  };
  const id = notifications.show({
    role: "status",
    icon: <Check />,
    autoClose: undo ? 15_000 : 4000,
    closeButtonProps,
    message: (
      <Group justify="space-between" gap="xs" wrap="nowrap" className="wraps" c="bright">
        <span>
          <Prose>{text}</Prose>
        </span>
        {undo && (
          <Button size="compact-sm" variant="default" flex="none" onClick={() => revert(undo)}>
            {common.undo}
          </Button>
        )}
      </Group>
    ),
  });
}

/** The controls whose change is under way. */
const busy = new WeakSet<Element>();

/** The message for a success. A function words it from the server's answer. */
type Done<T> = string | ((outcome: T) => string);

/**
 * Makes a change that needs no form, reports its outcome and refreshes the page's data.
 * It ignores the second half of a double click, and further clicks on the same control until the change has ended.
 */
export async function act<T>(change: () => Promise<T>, done?: Done<T>, undo?: () => Promise<unknown>) {
  const click = window.event instanceof MouseEvent ? window.event : undefined;
  const control = click?.target instanceof Element ? click.target.closest("button, input") : null;
  if ((click?.detail ?? 0) > 1 || (control && busy.has(control))) return;
  if (control) busy.add(control);
  try {
    const outcome = await change();
    if (done) showDone(typeof done === "string" ? done : done(outcome), undo);
  } catch (error) {
    showFailure(error);
  }
  if (control) busy.delete(control);
  await queries.invalidateQueries();
}

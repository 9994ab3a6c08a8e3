import { Button, Group } from "@mantine/core";
import { notifications } from "@mantine/notifications";
import { Check } from "lucide-react";
import { queries } from "../api/queries";
import { Failure } from "./Failure";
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
        {text}
        {undo && (
          <Button size="compact-sm" variant="default" flex="none" onClick={() => revert(undo)}>
            {common.undo}
          </Button>
        )}
      </Group>
    ),
  });
}

/** Makes a change that needs no form, reports its outcome and refreshes the page's data. */
export async function act(change: () => Promise<unknown>, done?: string, undo?: () => Promise<unknown>) {
  try {
    await change();
    if (done) showDone(done, undo);
  } catch (error) {
    showFailure(error);
  }
  await queries.invalidateQueries();
}

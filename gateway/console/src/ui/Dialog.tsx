import { Button, Group, Modal, Stack, TextInput } from "@mantine/core";
import { useMutation } from "@tanstack/react-query";
import { type ReactNode, useEffect, useRef, useState } from "react";
import { AsCommand } from "./Command";
import { Failure } from "./Failure";
import { common } from "./texts";

interface DialogProps {
  title: string;
  onClose: () => void;
  size?: "md" | "lg" | "xl" | number;
  children?: ReactNode;
}

/** A dialog that takes the place of another returns the focus to the opener of the first. */
let firstOpener: Element | null = null;

/** A modal dialog that is open while it is rendered. Afterwards the focus returns to the element that opened it. */
export function Dialog({ title, onClose, size = "md", children }: DialogProps) {
  const [openers] = useState(() => {
    const menu = document.activeElement?.closest("[role=menu]")?.getAttribute("aria-labelledby");
    const opener = menu ? document.getElementById(menu) : document.activeElement;
    if (!document.querySelector("[role=dialog]")) firstOpener = opener;
    return [opener, firstOpener] as (HTMLElement | null)[];
  });
  useEffect(() => () => openers.find((opener) => opener?.isConnected && opener !== document.body)?.focus(), [openers]);
  return (
    <Modal
      opened
      onClose={onClose}
      title={title}
      size={size}
      closeOnClickOutside={false}
      closeButtonProps={{ "aria-label": common.close }}
    >
      <Stack>{children}</Stack>
    </Modal>
  );
}

export interface FormProps extends DialogProps {
  /** The label of the submit button. */
  submit: string;
  /** Makes the change. A failure is shown in the dialog. */
  onSubmit: () => Promise<unknown>;
  /** Runs after a success, in place of `onClose`. */
  onDone?: () => void;
  /** The command lines that make the same change. */
  command: string | string[];
  disabled?: boolean;
  destructive?: boolean;
  /** A name that must be typed first, for changes that cannot be undone. */
  confirmWith?: string;
  /** Whether `onClose` stops a running change. Otherwise the dialog stays open until the outcome is known. */
  stoppable?: boolean;
}

/** In a long form, the failure would otherwise appear out of sight. */
const reveal = (element: Element | null) => void element?.scrollIntoView({ block: "center" });

/** A dialog that makes one change. Mark its first field with `data-autofocus`. */
export function FormDialog(props: FormProps) {
  const { submit, onSubmit, onClose, onDone = onClose, command, disabled, destructive, confirmWith, children } = props;
  const [typed, setTyped] = useState("");
  const change = useMutation({ mutationFn: onSubmit, onSuccess: () => onDone() });
  // Unlike the state of the change, this is set before a second click can arrive.
  const sending = useRef(false);
  const send = () => {
    if (sending.current) return;
    sending.current = true;
    change.mutate(undefined, { onSettled: () => (sending.current = false) });
  };
  const held = change.isPending && !props.stoppable;
  const unconfirmed = confirmWith !== undefined && typed !== confirmWith;
  return (
    <Dialog title={props.title} size={props.size} onClose={held ? () => {} : onClose}>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          event.stopPropagation();
          send();
        }}
      >
        <Stack className="wraps">
          {children}
          {confirmWith !== undefined && (
            <TextInput
              label={common.typeToConfirm(confirmWith)}
              value={typed}
              onChange={(event) => setTyped(event.target.value)}
              data-autofocus
            />
          )}
          {change.error && (
            <div ref={reveal}>
              <Failure error={change.error} />
            </div>
          )}
          <AsCommand command={command} />
          <Group justify="flex-end" gap="xs" className="dialog-buttons" mod={{ stoppable: props.stoppable }}>
            <Button variant="default" disabled={held} onClick={onClose}>
              {common.cancel}
            </Button>
            <Button
              type="submit"
              color={destructive ? "red" : undefined}
              loading={change.isPending}
              // The second half of a double click must not answer the question of a dialog that has followed.
              onClick={(event) => event.detail > 1 && event.preventDefault()}
              disabled={disabled || unconfirmed}
            >
              {submit}
            </Button>
          </Group>
        </Stack>
      </form>
    </Dialog>
  );
}

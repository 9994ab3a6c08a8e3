// PLACEHOLDER
import type { useDialog } from "../ui/Dialog";

export function SessionItems(_: { open: ReturnType<typeof useDialog>[1] }) {
  return null;
}

import { Button } from "@mantine/core";
import { Plus } from "lucide-react";
import { lazy, Suspense } from "react";
import { useDialog } from "../ui/useDialog";
import type { Props } from "./CreateKey";
import { t } from "./texts";
import { useMayForKeys } from "./useOwnKeys";

const CreateKey = lazy(() => import("./CreateKey"));

export function CreateKeyButton({ variant, ...props }: Omit<Props, "onClose"> & { variant?: "default" }) {
  const [dialog, open] = useDialog();
  const allowed = useMayForKeys(props, "CreateAccessKey");
  const start = () => open((close) => <CreateKey {...props} onClose={close} />);
  if (!allowed) return null;
  return (
    <>
      <Button
        variant={variant}
        size={variant && !props.onCreated ? "xs" : undefined}
        leftSection={!variant && <Plus />}
        onClick={start}
      >
        {t.createKey}
      </Button>
      <Suspense>{dialog}</Suspense>
    </>
  );
}

import { Menu } from "@mantine/core";
import { LockKeyhole, LogOut } from "lucide-react";
import { lazy, Suspense } from "react";
import { base, isRefusal } from "../api/http";
import { t } from "../shell/texts";
import { showFailure } from "../ui/notices";
import type { useDialog } from "../ui/useDialog";
import { lastSession } from "./lastSession";
import { remembered } from "./remembered";
import { useSession } from "./useSession";

const PasswordDialog = lazy(() => import("./PasswordDialog"));

/** Loads the page again afterwards, so that none of the person's data stay in memory. */
async function signOut() {
  try {
    await lastSession.end();
  } catch (error) {
    if (!isRefusal(error, "NotSignedIn")) return showFailure(error);
  }
  remembered.set("signed-out", "true");
  lastSession.forget();
  location.assign(base);
}

/** The last items of the person's menu. */
export function SessionItems({ open }: { open: ReturnType<typeof useDialog>[1] }) {
  const { password } = useSession();
  const openDialog = () =>
    open((close) => (
      <Suspense>
        <PasswordDialog onClose={close} />
      </Suspense>
    ));
  return (
    <>
      {password !== "NOT_OFFERED" && (
        <Menu.Item leftSection={<LockKeyhole />} onClick={openDialog}>
          {password === "SET" ? t.changePassword : t.setPassword}
        </Menu.Item>
      )}
      <Menu.Item leftSection={<LogOut />} onClick={signOut}>
        {t.signOut}
      </Menu.Item>
    </>
  );
}

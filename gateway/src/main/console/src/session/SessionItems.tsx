import { Menu } from "@mantine/core";
import { LockKeyhole, LogOut } from "lucide-react";
import { lazy, Suspense } from "react";
import { admin } from "../api/admin";
import { base, isRefusal } from "../api/http";
import { t } from "../shell/texts";
import type { useDialog } from "../ui/Dialog";
import { showFailure } from "../ui/notices";
import { lastHolder } from "./holder";
import { remembered } from "./remembered";
import { tellOtherTabs } from "./tabs";
import { useSession } from "./useSession";

const PasswordDialog = lazy(() => import("./PasswordDialog"));

/** Loads the page again afterwards, so that none of the person's data stay in memory. */
async function signOut(holder: string) {
  try {
    await admin.DELETE("/v1/session");
  } catch (error) {
    if (!isRefusal(error, "NotSignedIn")) return showFailure(error);
  }
  lastHolder.forget(holder);
  remembered.set("signed-out", "true");
  tellOtherTabs("signed-out");
  location.assign(base);
}

/** The last items of the person's menu. */
export function SessionItems({ open }: { open: ReturnType<typeof useDialog>[1] }) {
  const { holder, password } = useSession();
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
      <Menu.Item leftSection={<LogOut />} onClick={() => signOut(holder)}>
        {t.signOut}
      </Menu.Item>
    </>
  );
}

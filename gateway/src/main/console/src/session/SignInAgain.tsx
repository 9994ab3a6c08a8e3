import { Affix, Button, Modal, Stack, Text } from "@mantine/core";
import { LogIn } from "lucide-react";
import { useCallback, useEffect, useState } from "react";
import { admin, answer } from "../api/admin";
import { resumeRequests } from "../api/expiry";
import { common } from "../ui/texts";
import { lastHolder } from "./holder";
import { SignIn } from "./SignIn";
import { useNewsOfOtherTabs } from "./tabs";
import { t } from "./texts";
import { useSession } from "./useSession";

const ABOVE_DIALOGS = 1000;

/** Asks for a sign-in over the page. It can be put aside, because the page may show the new secret that is needed for it. */
export default function SignInAgain() {
  const { holder, sender } = useSession();
  const [shown, setShown] = useState(true);
  const proceed = useCallback(
    (signedIn: { holder: string }) => (signedIn.holder === holder ? resumeRequests() : location.reload()),
    [holder],
  );
  const look = useCallback(() => {
    const latest = admin.GET("/v1/session", { headers: { "X-Coffer-Session": lastHolder.get() } });
    answer(latest).then(proceed, () => undefined);
  }, [proceed]);
  useEffect(look, [look]);
  useNewsOfOtherTabs("signed-in", look);
  return shown ? (
    <Modal
      opened
      onClose={() => setShown(false)}
      title={t.ended}
      overlayProps={{ backgroundOpacity: 0.3, blur: 3 }}
      zIndex={ABOVE_DIALOGS}
      closeOnClickOutside={false}
      closeOnEscape={false}
      closeButtonProps={{ "aria-label": common.close }}
    >
      <Stack>
        <Text c="dimmed">{t.endedText}</Text>
        <SignIn previous={sender} onDone={proceed} />
      </Stack>
    </Modal>
  ) : (
    <Affix position={{ top: 8, left: "50%" }} zIndex={ABOVE_DIALOGS} style={{ translate: "-50%" }}>
      <Button leftSection={<LogIn />} onClick={() => setShown(true)}>
        {t.signInAgain}
      </Button>
    </Affix>
  );
}

import { Affix, Button, Modal, Stack, Text } from "@mantine/core";
import { LogIn } from "lucide-react";
import { useCallback, useEffect, useState } from "react";
import type { Schema } from "../api/admin";
import { resumeRequests } from "../api/expiry";
import { expectSession } from "../api/http";
import { common } from "../ui/texts";
import { lastSession, useNewsOfOtherTabs } from "./lastSession";
import { SignIn } from "./SignIn";
import { t } from "./texts";
import { useSession } from "./useSession";

const ABOVE_DIALOGS = 1000;

/** Asks for a sign-in over the page. It can be put aside, so that the page can still be read. */
export default function SignInAgain() {
  const { holder, sender } = useSession();
  const [shown, setShown] = useState(true);
  const proceed = useCallback(
    (signedIn: Schema["BrowserSession"]) => {
      if (signedIn.holder !== holder) return location.reload();
      expectSession(signedIn.id);
      resumeRequests();
    },
    [holder],
  );
  const look = useCallback(() => void lastSession.fetch().then(proceed, () => undefined), [proceed]);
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

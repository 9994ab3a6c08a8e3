import { Text } from "@mantine/core";
import { useState } from "react";
import { admin, answer, type Schema } from "../api/admin";
import { exactTime } from "../language/format";
import { Snippet } from "../ui/Command";
import { Dialog, FormDialog } from "../ui/Dialog";
import { t } from "./texts";

export function AddHost({ onClose }: { onClose: () => void }) {
  const [token, setToken] = useState<Schema["CreatedToken"]>();
  if (token) {
    return (
      <Dialog title={t.addHost} size="lg" onClose={onClose}>
        <Text>{t.joinLineStep(exactTime(token.expires))}</Text>
        <Snippet label={t.joinLine} text={token.joinLine} />
      </Dialog>
    );
  }
  return (
    <FormDialog
      title={t.addHost}
      size="lg"
      submit={t.createJoinLine}
      onClose={onClose}
      onDone={() => {}}
      command="coffer admin token create --role host --bare"
      onSubmit={async () => setToken(await answer(admin.POST("/v1/tokens", { body: { role: "host" } })))}
    >
      <Text>{t.addHostText}</Text>
    </FormDialog>
  );
}

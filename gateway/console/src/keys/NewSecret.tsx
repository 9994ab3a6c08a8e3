import { Alert, Button, Group, Stack, Title } from "@mantine/core";
import { TriangleAlert } from "lucide-react";
import type { ReactNode } from "react";
import { useShowingSecret } from "../session/shownSecrets";
import { Snippet } from "../ui/Command";
import { Dialog } from "../ui/Dialog";
import { ClientLines, type KeyPair, type Target } from "./ClientLines";
import { t } from "./texts";

/** Shows a secret for the only time. */
export function NewSecret({ pair, bucket, onClose }: { pair: KeyPair; bucket?: Target; onClose: () => void }) {
  return (
    <ShownOnce title={t.newKey} onClose={onClose}>
      <Stack gap="xs">
        <Title order={3}>{t.accessKey}</Title>
        <Snippet label={t.accessKey} text={pair.accessKey} />
        <Title order={3}>{t.secretKey}</Title>
        <Snippet label={t.secretKey} text={pair.secretKey} />
        <Title order={3} mt="xs">
          {t.connect}
        </Title>
        <ClientLines pair={pair} bucket={bucket} />
      </Stack>
    </ShownOnce>
  );
}

export function ShownOnce({ title, onClose, children }: { title: string; onClose: () => void; children: ReactNode }) {
  useShowingSecret();
  return (
    <Dialog title={title} size="lg" onClose={onClose}>
      {/* With the focus on "Close", a second Enter would discard the secret. */}
      <Alert color="yellow" icon={<TriangleAlert />} tabIndex={-1} data-autofocus>
        {t.shownOnce}
      </Alert>
      {children}
      <Group justify="flex-end">
        <Button onClick={onClose}>{t.done}</Button>
      </Group>
    </Dialog>
  );
}

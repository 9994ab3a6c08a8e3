import { Button, Group, Stack, Text, ThemeIcon, Title } from "@mantine/core";
import { Check } from "lucide-react";
import { type ReactNode, useState } from "react";
import { Link } from "react-router";
import { useMaySetUpTarget } from "../keys/BackupTargetButton";
import { ClientLines, type KeyPair } from "../keys/ClientLines";
import { CreateKeyButton } from "../keys/CreateKeyButton";

import { useOwnKeys } from "../keys/useOwnKeys";
import { usePermissions } from "../session/usePermissions";
import { Section } from "../ui/Page";
import { useDialog } from "../ui/useDialog";
import CreateBucket from "./CreateBucket";
import { t } from "./texts";
import { type Bucket, bucketAddress } from "./useBuckets";

/** Leads a new person from an empty list to a connected program. */
export default function Greeting({ bucket }: { bucket: Bucket | undefined }) {
  const owner = useOwnKeys();
  const [dialog, open] = useDialog();
  const can = usePermissions();
  const setsUp = useMaySetUpTarget();
  const [pair, setPair] = useState<KeyPair>();
  return (
    <Section title={t.welcome}>
      <Stack gap="lg" maw={760} py="xs">
        {setsUp && !bucket && (
          <Group gap="sm">
            <Text>{t.shortcut}</Text>
            <Button component={Link} to="?do=backup-target" variant="default">
              {t.backupTarget}
            </Button>
          </Group>
        )}
        <Step number={1} done={bucket !== undefined} title={t.stepBucket} text={t.stepBucketText}>
          {bucket ? (
            <Button component={Link} to={bucketAddress(bucket.name)} maw="100%">
              {t.openBucket(bucket.name)}
            </Button>
          ) : (
            can("s3:CreateBucket") && (
              <Button onClick={() => open((close) => <CreateBucket onClose={close} />)}>{t.createBucket}</Button>
            )
          )}
        </Step>
        <Step number={2} done={pair !== undefined} title={t.stepKey} text={t.stepKeyText}>
          {owner && <CreateKeyButton {...owner} variant="default" bucket={bucket} onCreated={setPair} />}{" "}
        </Step>
        <Step number={3} done={false} title={t.stepConnect} text={t.stepConnectText}>
          <ClientLines pair={pair} bucket={bucket} />
        </Step>
      </Stack>
      {dialog}
    </Section>
  );
}

interface StepProps {
  number: number;
  done: boolean;
  title: string;
  text: string;
  children: ReactNode;
}

function Step({ number, done, title, text, children }: StepProps) {
  return (
    <Group align="flex-start" wrap="nowrap" gap="sm">
      <ThemeIcon radius="xl" size={26} variant="light" color={done ? "green" : "gray"} fw={600}>
        {done ? <Check role="img" aria-label={t.done} /> : number}
      </ThemeIcon>
      <Stack gap="xs" flex={1} miw={0} align="flex-start">
        <div>
          <Title order={3}>{title}</Title>
          <Text c="dimmed">{text}</Text>
        </div>
        {children}
      </Stack>
    </Group>
  );
}

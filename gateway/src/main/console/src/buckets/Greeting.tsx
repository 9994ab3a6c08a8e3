import { Button, Group, Stack, Text, ThemeIcon, Title } from "@mantine/core";
import { Check } from "lucide-react";
import { type ReactNode, useState } from "react";
import { Link } from "react-router";
import { ClientLines, type KeyPair } from "../keys/ClientLines";
import { CreateKey } from "../keys/CreateKey";
import { useOwnKeys } from "../keys/useOwnKeys";
import { useDialog } from "../ui/Dialog";
import { Section } from "../ui/Page";
import CreateBucket from "./CreateBucket";
import { t } from "./texts";
import { type Bucket, bucketAddress } from "./useBuckets";

/** Leads a new person from an empty list to a connected program. */
export default function Greeting({ bucket }: { bucket: Bucket | undefined }) {
  const owner = useOwnKeys();
  const [dialog, open] = useDialog();
  const [pair, setPair] = useState<KeyPair>();
  return (
    <Section title={t.welcome}>
      <Stack gap="lg" maw={760} py="xs">
        <Step number={1} done={bucket !== undefined} title={t.stepBucket} text={t.stepBucketText}>
          {bucket ? (
            <Button component={Link} to={bucketAddress(bucket.name)} maw="100%">
              {t.openBucket(bucket.name)}
            </Button>
          ) : (
            <Button onClick={() => open((close) => <CreateBucket onClose={close} />)}>{t.createBucket}</Button>
          )}
        </Step>
        <Step number={2} done={pair !== undefined} title={t.stepKey} text={t.stepKeyText}>
          <Button
            variant="default"
            disabled={!owner}
            onClick={() =>
              open((close) => owner && <CreateKey {...owner} bucket={bucket} onCreated={setPair} onClose={close} />)
            }
          >
            {t.createKey}
          </Button>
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

import { Group, Input, Stack, Text } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { useState } from "react";
import { useAdmin } from "../../api/admin";
import { FormDialog } from "../../ui/Dialog";
import { causeOf } from "../../ui/Failure";
import { JsonEditor } from "../../ui/JsonEditor";
import { common } from "../../ui/texts";
import { State } from "../../ui/values";
import { t } from "../texts";
import type { Change } from "../useChanges";
import { pretty } from "./templates";

interface Props {
  /** Whether it is the trust policy of a role. */
  trust?: boolean;
  value: string;
  onChange?: (value: string) => void;
}

/** Edits a policy. The server checks it whenever the typing pauses. */
export function PolicyEditor({ trust = false, value, onChange }: Props) {
  const label = trust ? t.trustPolicy : t.document;
  const [document] = useDebouncedValue(value, 300);
  const { data, error } = useAdmin(
    "post",
    "/v1/policies/check",
    { body: { document, trust } },
    { enabled: document.trim() !== "", gcTime: 0, placeholderData: (previous) => previous },
  );
  return (
    <Stack gap={6}>
      <Input.Label labelElement="div">{label}</Input.Label>
      <JsonEditor label={label} value={value} onChange={onChange} />
      <Group gap="xs" mih={22} role="status">
        {data && value.trim() && (
          <>
            <State tone={data.valid ? "good" : "bad"}>{data.valid ? t.valid : t.invalid}</State>
            <Text size="sm" flex="1 1 200px">
              {data.fault}
            </Text>
          </>
        )}
        {error && <Text size="sm">{causeOf(error)}</Text>}
      </Group>
    </Stack>
  );
}

interface EditProps {
  name: string;
  trust?: boolean;
  stored: object;
  /** Reads the document as it is stored now. */
  read: () => Promise<object>;
  change: (document: string) => Change;
  onClose: () => void;
}

/** Replaces the document of a managed, inline or trust policy. If somebody else has changed it meanwhile, the person first sees their version. */
export function EditDocument({ name, trust, stored, read, change, onClose }: EditProps) {
  const [document, setDocument] = useState(() => pretty(stored));
  const [theirs, setTheirs] = useState<string>();
  const { command, run } = change(document);
  const save = async () => {
    const present = pretty(await read());
    if (present === (theirs ?? pretty(stored))) return run();
    setTheirs(present);
    throw new Error(t.changedMeanwhile);
  };
  return (
    <FormDialog
      title={t.editTitle(name)}
      size="xl"
      submit={common.save}
      onClose={onClose}
      command={command}
      onSubmit={save}
    >
      <PolicyEditor trust={trust} value={document} onChange={setDocument} />
      {theirs && (
        <Stack gap={6}>
          <Input.Label labelElement="div">{t.storedNow}</Input.Label>
          <JsonEditor label={t.storedNow} value={theirs} />
        </Stack>
      )}
    </FormDialog>
  );
}

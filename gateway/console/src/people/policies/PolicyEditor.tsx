import { Group, Input, Stack, Text } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { useState } from "react";
import { useAdmin } from "../../api/admin";
import type { Revised } from "../../api/revisions";
import { causeOf } from "../../ui/Failure";
import { JsonEditor } from "../../ui/JsonEditor";
import { RevisedDialog } from "../../ui/RevisedDialog";
import { common } from "../../ui/texts";
import { State } from "../../ui/values";
import { OwnAccessWarning } from "../ownAccess";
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
            {data.hints.length > 0 ? (
              <State tone="warning">{t.unknownActions}</State>
            ) : (
              <State tone={data.valid ? "good" : "bad"}>{data.valid ? t.valid : t.invalid}</State>
            )}
            <Text size="sm" flex="1 1 200px">
              {data.fault || data.hints.join(" ")}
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
  stored: Revised<object>;
  /** Reads the document as it is stored now. */
  read: () => Promise<Revised<object>>;
  change: (document: string) => Change;
  onClose: () => void;
}

/** Replaces the document of a managed, inline or trust policy.  */
export function EditDocument({ name, trust, stored, read, change, onClose }: EditProps) {
  const [document, setDocument] = useState(() => pretty(stored.document));
  const saving = change(document);
  return (
    <RevisedDialog
      title={t.editTitle(name)}
      size="xl"
      submit={common.save}
      onClose={onClose}
      command={saving.command}
      revision={stored.revision}
      read={read}
      mine={document}
      onSubmit={saving.run}
    >
      <OwnAccessWarning changes={[saving]} />
      <PolicyEditor trust={trust} value={document} onChange={setDocument} />
    </RevisedDialog>
  );
}

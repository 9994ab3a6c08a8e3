import { ActionIcon, Anchor, Button, Group, Tooltip } from "@mantine/core";
import { TextCursorInput } from "lucide-react";
import { type FormEvent, useState } from "react";
import { Link, useNavigate } from "react-router";
import { formerName, useBucket } from "../buckets/useBucket";
import { KeyInput } from "../ui/nameInputs";
import { Name } from "../ui/values";
import { asFolder, nameOf, parentOf, visible } from "./names";
import { useExplorerAt } from "./past";
import { head } from "./store/objects";
import { t } from "./texts";

interface Props {
  bucket: string;
  prefix: string;
}

/** The breadcrumbs of a folder, which give way to a field for a typed path. */
export function PathBar({ bucket, prefix, folderAt }: Props & { folderAt: (prefix: string) => string }) {
  const [typing, setTyping] = useState(false);
  const top = formerName(useBucket());
  if (typing) return <PathForm bucket={bucket} prefix={prefix} onClose={() => setTyping(false)} />;
  const folders = [prefix];
  for (let folder = prefix; folder; folders.unshift(folder)) folder = parentOf(folder);
  return (
    <nav className="explorer-path" aria-label={t.path}>
      {folders.map((folder) => (
        <Anchor key={folder} component={Link} to={folderAt(folder)} aria-current={folder === prefix && "location"}>
          <Name>{folder ? visible(nameOf(folder)).replace(/(.)\/$/, "$1") : top}</Name>
        </Anchor>
      ))}
      <Tooltip label={t.typePath}>
        <ActionIcon variant="subtle" color="gray" aria-label={t.typePath} onClick={() => setTyping(true)}>
          <TextCursorInput />
        </ActionIcon>
      </Tooltip>
    </nav>
  );
}

/** Opens a typed folder or file. With `onClose` it takes the focus, and Escape closes it. */
export function PathForm({ bucket, prefix, onClose }: Props & { onClose?: () => void }) {
  const [key, setKey] = useState(prefix);
  const navigate = useNavigate();
  const explorerAt = useExplorerAt();
  const top = formerName(useBucket());
  const go = async (event: FormEvent) => {
    event.preventDefault();
    const isFile = key !== asFolder(key) && (await head({ bucket, key }).catch(() => false));
    await navigate(explorerAt(isFile ? { prefix: parentOf(key), key } : { prefix: asFolder(key) }));
    onClose?.();
  };
  return (
    <Group component="form" align="flex-start" gap="xs" wrap="nowrap" flex={onClose && "1 1 260px"} onSubmit={go}>
      <KeyInput
        bucket={top}
        takesTop
        flex={1}
        size="xs"
        aria-label={t.path}
        placeholder={t.pathExample}
        autoFocus={!!onClose}
        value={key}
        onChange={setKey}
        onKeyDown={(event) => event.key === "Escape" && onClose?.()}
      />
      <Button type="submit" size="xs" variant="default">
        {t.open}
      </Button>
    </Group>
  );
}

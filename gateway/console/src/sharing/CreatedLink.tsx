import { Alert, Anchor, Button, Group, Text } from "@mantine/core";
import { Check, Copy, Info, TriangleAlert } from "lucide-react";
import { useState } from "react";
import { Link } from "react-router";
import type { Schema } from "../api/admin";
import { exactTime } from "../language/format";
import { copyText, Snippet } from "../ui/Command";
import { Dialog } from "../ui/Dialog";
import { common } from "../ui/texts";
import { linksAddress } from "./links";
import { t } from "./texts";

interface Props {
  title: string;
  bucket: string;
  link: Schema["MadeLink"] & { hasPassword: boolean };
  onClose: () => void;
}

export function CreatedLink({ title, bucket, link, onClose }: Props) {
  const [copied, setCopied] = useState(false);
  const copy = () => {
    copyText(link.url);
    setCopied(true);
  };
  return (
    <Dialog title={title} onClose={onClose}>
      <Snippet text={link.url} label={t.link} />
      <Text size="sm">
        {t.worksUntil(exactTime(link.expires))} {link.hasPassword && t.sendPassword}
      </Text>
      {link.isLocal && (
        <Alert color="yellow" icon={<TriangleAlert />} title={t.local}>
          {t.localRemedy}
        </Alert>
      )}
      {link.note && (
        <Alert color="gray" icon={<Info />}>
          {link.note}
        </Alert>
      )}
      <Group gap="xs">
        <Anchor component={Link} to={linksAddress(bucket)} onClick={onClose} size="sm" mr="auto">
          {t.allLinks}
        </Anchor>
        <Button variant="default" onClick={onClose}>
          {t.done}
        </Button>
        <Button leftSection={copied ? <Check /> : <Copy />} onClick={copy} data-autofocus>
          {copied ? common.copied : t.copyLink}
        </Button>
      </Group>
    </Dialog>
  );
}

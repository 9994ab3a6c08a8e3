import { Alert, Button, Group, Menu, Text } from "@mantine/core";
import { File, Folder, Link2, Link2Off, TriangleAlert } from "lucide-react";
import { admin, answer, type Schema, useAdmin } from "../api/admin";
import { isRefusal } from "../api/http";
import { usePages } from "../api/queries";
import { useBucket } from "../buckets/useBucket";
import { shell } from "../ui/Command";
import { type Column, DataTable } from "../ui/DataTable";
import { FormDialog, useDialog } from "../ui/Dialog";
import { Empty } from "../ui/Empty";
import { menuColumn } from "../ui/RowMenu";
import { Name, Time } from "../ui/values";
import { ShareDialog } from "./ShareDialog";
import { t } from "./texts";

type ShownLink = Schema["ShownLink"];

const nameOf = ({ key, prefix }: ShownLink) => key || (prefix === "/" ? t.wholeBucket : prefix);

const columns: Column<ShownLink>[] = [
  {
    title: t.opens,
    cell: (link) => (
      <span className="with-icon">
        {link.key ? <File /> : <Folder />}
        <Name>{nameOf(link)}</Name>
      </span>
    ),
  },
  {
    title: t.access,
    width: 190,
    wideOnly: true,
    cell: ({ hasPassword, address }) => [hasPassword && t.password, address].filter(Boolean).join(", ") || t.anyone,
  },
  {
    title: t.createdBy,
    width: 150,
    wideOnly: true,
    cell: ({ createdBy }) => <span title={createdBy}>{createdBy.replace(/.*[:/]/, "")}</span>,
  },
  { title: t.created, width: 140, wideOnly: true, cell: ({ created }) => <Time at={created} /> },
  { title: t.expires, width: 130, cell: ({ expires }) => <Time at={expires} /> },
];

/** The newest come first. A bucket has at most a thousand links, which fit into one page. */
async function listLinks(bucket: string, after: string | undefined, signal: AbortSignal) {
  const params = { path: { bucket }, query: { after, limit: 1000 } };
  try {
    const { items, next } = await answer(admin.GET("/v1/buckets/{bucket}/delivery/links", { params, signal }));
    return { items: items.toSorted((one, other) => Date.parse(other.created) - Date.parse(one.created)), next };
  } catch (error) {
    // A person who may see only their own links is refused while they have none.
    if (isRefusal(error, "AccessDenied")) return { items: [], next: null };
    throw error;
  }
}

/** The tab with a bucket's links. */
export default function Sharing() {
  const bucket = useBucket();
  const [dialog, open] = useDialog();
  const links = usePages(["links", bucket], (after, signal) => listLinks(bucket, after, signal));
  const { data: delivery, error } = useAdmin("get", "/v1/buckets/{bucket}/delivery", { params: { path: { bucket } } });
  const menu = menuColumn(nameOf, (link: ShownLink) => (
    <Menu.Item
      color="red"
      leftSection={<Link2Off />}
      onClick={() => open((close) => <RevokeDialog bucket={bucket} link={link} onClose={close} />)}
    >
      {t.revoke}
    </Menu.Item>
  ));
  return (
    <>
      <Group justify="space-between" gap="sm">
        <Text size="sm" c="dimmed" flex="1 1 260px" className="wraps">
          {delivery?.effectivePolicy === "public" ? `${t.isPublic} ${delivery.address}` : t.linksText}{" "}
          {isRefusal(error, "AccessDenied") && t.onlyOwn}
        </Text>
        <Button
          variant="default"
          onClick={() => open((close) => <ShareDialog bucket={bucket} target="/" onClose={close} />)}
        >
          {t.shareWholeBucket}
        </Button>
      </Group>
      {delivery?.effectivePolicy === "off" && Boolean(links.items?.length) && (
        <Alert color="yellow" icon={<TriangleAlert />}>
          {t.linksAreOff} {delivery.why}
        </Alert>
      )}
      <DataTable
        label={t.links}
        rows={links}
        columns={[...columns, menu]}
        rowKey={(link) => link.id}
        empty={<Empty icon={Link2} title={t.noLinks} text={t.noLinksText} />}
      />
      {dialog}
    </>
  );
}

function RevokeDialog({ bucket, link, onClose }: { bucket: string; link: ShownLink; onClose: () => void }) {
  const params = { path: { bucket, link: link.id } };
  return (
    <FormDialog
      title={t.revokeLinkTo(nameOf(link))}
      submit={t.revoke}
      destructive
      onSubmit={() => admin.DELETE("/v1/buckets/{bucket}/delivery/links/{link}", { params })}
      onClose={onClose}
      command={shell("coffer admin delivery revoke", bucket, link.id)}
    >
      <Text size="sm">
        {t.revokeText} {link.shared && t.cachesKeep}
      </Text>
    </FormDialog>
  );
}

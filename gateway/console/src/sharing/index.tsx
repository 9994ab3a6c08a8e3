import { Alert, Anchor, Button, Group, Menu, Text } from "@mantine/core";
import { File, Folder, Link2, Link2Off, TriangleAlert } from "lucide-react";
import { Link } from "react-router";
import { admin, answer, useAdmin } from "../api/admin";
import { isRefusal } from "../api/http";
import { usePages } from "../api/queries";
import { useBucket } from "../buckets/useBucket";
import { usePermissions } from "../session/usePermissions";
import { useSession } from "../session/useSession";
import { shell } from "../ui/Command";
import { textColumn, timeColumn } from "../ui/columns";
import { type Column, DataTable } from "../ui/DataTable";
import { FormDialog } from "../ui/Dialog";
import { Empty } from "../ui/Empty";
import { act } from "../ui/notices";
import { menuColumn } from "../ui/RowMenu";
import { useDialog } from "../ui/useDialog";
import { Name } from "../ui/values";
import { CreatedLink } from "./CreatedLink";
import { listLinks, revokeLink, type ShownLink } from "./links";
import { ShareDialog } from "./ShareDialog";
import { origin, SigningKeys } from "./SigningKeys";
import { t } from "./texts";

const nameOf = ({ key, prefix }: ShownLink) => key || (prefix === "/" ? t.wholeBucket : prefix);

const accessOf = (link: ShownLink) =>
  [link.hasPassword && t.password, link.address].filter(Boolean).join(", ") || t.anyone;

const columns: Column<ShownLink>[] = [
  {
    title: t.opens,
    sortBy: nameOf,
    cell: (link) => (
      <span className="with-icon">
        {link.key ? <File /> : <Folder />}
        <Name>{nameOf(link)}</Name>
      </span>
    ),
  },
  textColumn(t.access, accessOf, { width: 190, wideOnly: true }),
  ...origin,
  timeColumn(t.expires, (link) => link.expires, { width: 130, wideOnly: false }),
];

/** The tab with a bucket's links. */
export default function Sharing() {
  const bucket = useBucket();
  const [dialog, open] = useDialog();
  const links = usePages(["links", bucket], (after, signal) => listLinks(bucket, after, signal));
  const { data: delivery, error } = useAdmin("get", "/v1/buckets/{bucket}/delivery", { params: { path: { bucket } } });
  const can = usePermissions(bucket, "");
  const { sender } = useSession();
  const reveal = async (link: ShownLink) => {
    const params = { path: { bucket, link: link.id } };
    const made = await answer(admin.POST("/v1/buckets/{bucket}/delivery/links/{link}/reveal", { params }));
    open((close) => <CreatedLink title={nameOf(link)} bucket={bucket} link={{ ...link, ...made }} onClose={close} />);
  };
  const menu = menuColumn(nameOf, (link: ShownLink) => (
    <>
      <Menu.Item leftSection={<Link2 />} onClick={() => act(() => reveal(link))}>
        {t.showLink}
      </Menu.Item>
      <Menu.Item
        color="red"
        leftSection={<Link2Off />}
        onClick={() => open((close) => <RevokeDialog bucket={bucket} link={link} onClose={close} />)}
      >
        {t.revoke}
      </Menu.Item>
    </>
  ));
  const cell = (link: ShownLink) => (can("s3:PutBucketPolicy") || link.createdBy === sender.arn) && menu.cell(link);
  const mayShare = can("s3:GetObject") && (delivery?.policy !== "off" || can("s3:PutBucketPolicy"));
  return (
    <>
      <Group justify="space-between" gap="sm">
        <Text size="sm" c="dimmed" flex="1 1 260px" className="wraps">
          {delivery?.effectivePolicy === "public" ? `${t.isPublic} ${delivery.address}` : t.linksText}{" "}
          {isRefusal(error, "AccessDenied") && t.onlyOwn}
        </Text>
        {mayShare && (
          <Button
            variant="default"
            onClick={() => open((close) => <ShareDialog bucket={bucket} target="/" onClose={close} />)}
          >
            {t.shareWholeBucket}
          </Button>
        )}
      </Group>
      {delivery?.effectivePolicy === "off" && Boolean(links.items?.length) && (
        <Alert color="yellow" icon={<TriangleAlert />}>
          {t.linksAreOff} {delivery.why}{" "}
          {can("s3:PutBucketPolicy") && (
            <Anchor component={Link} to={`/buckets/${encodeURIComponent(bucket)}/settings`} inherit underline="always">
              {t.openSettings}
            </Anchor>
          )}
        </Alert>
      )}
      <DataTable
        label={t.links}
        rows={links}
        columns={[...columns, { ...menu, cell }]}
        rowKey={(link) => link.id}
        empty={<Empty icon={Link2} title={t.noLinks} text={t.noLinksText} />}
      />
      {delivery && <SigningKeys bucket={bucket} />}
      {dialog}
    </>
  );
}

function RevokeDialog({ bucket, link, onClose }: { bucket: string; link: ShownLink; onClose: () => void }) {
  return (
    <FormDialog
      title={t.revokeLinkTo(nameOf(link))}
      submit={t.revoke}
      destructive
      onSubmit={() => revokeLink(bucket, link.id)}
      onClose={onClose}
      command={shell("coffer admin delivery revoke", bucket, link.id)}
    >
      <Text size="sm">
        {t.revokeText} {link.shared && t.cachesKeep}
      </Text>
    </FormDialog>
  );
}

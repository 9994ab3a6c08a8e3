import { Menu } from "@mantine/core";
import { Link } from "react-router";
import { LoadAndEditLimits } from "../limits/dialogs";
import { QUOTA } from "../limits/quota";
import { RATE_LIMIT } from "../limits/rate";
import { usePermissions } from "../session/usePermissions";
import { useSession } from "../session/useSession";
import { common } from "../ui/texts";
import type { useDialog } from "../ui/useDialog";
import { address } from "../ui/useParameter";
import DeleteBucket from "./DeleteBucket";
import { seesSettings } from "./seesSettings";
import { t } from "./texts";
import { bucketAddress, type ListedBucket, recoveryAddress } from "./useBuckets";

/** The items of a row's menu. In the list of all accounts, they use the person's role instead of their S3 permissions. */
export default function BucketMenu({ bucket, open }: { bucket: ListedBucket; open: ReturnType<typeof useDialog>[1] }) {
  const { name, ownName = name, owner, deleted, objects, versions, deleteMarkers } = bucket;
  const { may } = useSession();
  const can = usePermissions(ownName);
  const at = bucketAddress(ownName);
  const link = (title: string, to: string) => (
    <Menu.Item component={Link} to={to}>
      {title}
    </Menu.Item>
  );
  const remove = () =>
    open((close) => (
      <DeleteBucket name={name} filled={!!(objects || versions || deleteMarkers)} byRole={!!owner} onClose={close} />
    ));
  return (
    <>
      {owner ? link(t.recovery, recoveryAddress(ownName)) : link(t.connectTab, `${at}/connect`)}
      {owner
        ? link(common.usageReport, address("/usage", { account: owner, bucket: name }))
        : seesSettings(can) && link(t.settings, `${at}/settings`)}
      {owner && !deleted && link(t.size, `${at}/size`)}
      {owner &&
        !deleted &&
        may("DeleteBucket") &&
        [QUOTA, RATE_LIMIT].map((family) => (
          <Menu.Item
            key={family.command}
            onClick={() =>
              open((close) => <LoadAndEditLimits family={family} holder={{ kind: "bucket", name }} onClose={close} />)
            }
          >
            {family.texts.edit}
          </Menu.Item>
        ))}
      {!deleted && (owner ? may("DeleteBucket") : can("s3:DeleteBucket")) && (
        <Menu.Item color="red" onClick={remove}>
          {common.delete}
        </Menu.Item>
      )}
    </>
  );
}

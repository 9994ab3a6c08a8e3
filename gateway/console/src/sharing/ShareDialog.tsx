import { Alert, Checkbox, NativeSelect, PasswordInput, Skeleton, Stack, Text } from "@mantine/core";
import { Info, TriangleAlert } from "lucide-react";
import { useState } from "react";
import { admin, answer, type Schema, useAdmin } from "../api/admin";
import { isRefusal } from "../api/http";
import { usePermissions } from "../session/usePermissions";
import { Snippet, shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { MomentInput } from "../ui/timeInputs";
import { useForm } from "../ui/useForm";
import { CreatedLink } from "./CreatedLink";
import { t } from "./texts";

interface Props {
  bucket: string;
  /** A key, or a prefix that ends with a slash. The empty prefix and "/" stand for the whole bucket. */
  target: string;
  onClose: () => void;
}

const LIVES = ["1h", "1d", "7d", "30d", "365d", "custom"] as const;

/** Creates a delivery link, and shows it. */
export function ShareDialog({ bucket, target, onClose }: Props) {
  const path = target || "/";
  const title = path === "/" ? t.shareBucket(bucket) : t.share(path);
  const [link, setLink] = useState<Schema["MadeLink"] & { hasPassword: boolean }>();
  const form = useForm({ life: "7d", end: "", typed: "", listing: true, enabling: true });
  const { life, end, typed, enabling } = form.values;
  const can = usePermissions(bucket, path === "/" ? "" : path);
  const listing = form.values.listing && can("s3:ListBucket");
  // A person who may only read is not shown the policy, but can still create a link.
  const delivery = useAdmin("get", "/v1/buckets/{bucket}/delivery", { params: { path: { bucket } } });
  if (link) return <CreatedLink title={title} bucket={bucket} link={link} onClose={onClose} />;

  const isFolder = path.endsWith("/");
  const isOff = delivery.data?.policy === "off";
  const isPublic = delivery.data?.effectivePolicy === "public";
  const obstacle = isOff
    ? can.known && !can("s3:PutBucketPolicy") && t.askOwner
    : delivery.data?.effectivePolicy === "off" && delivery.data.why;
  const password = isPublic ? "" : typed;
  const expires = life === "custom" ? end : life;
  const create = async () => {
    if (isOff) {
      await admin.PUT("/v1/buckets/{bucket}/policy/{policy}", { params: { path: { bucket, policy: "signed" } } });
    }
    const body = {
      ...(isFolder ? { prefix: path, listing } : { key: path }),
      expires,
      password: password || undefined,
    };
    const made = await answer(
      admin.POST("/v1/buckets/{bucket}/delivery/links", { params: { path: { bucket } }, body }),
    ).catch((error: unknown) => {
      throw isRefusal(error, "DeliveryOff") && !delivery.data ? new Error(t.askOwner) : error;
    });
    setLink({ ...made, hasPassword: password !== "" });
  };
  const options = [["--expires", expires], password && "--password", isFolder && listing && "--listing"];
  return (
    <FormDialog
      title={title}
      submit={t.createLink}
      onSubmit={create}
      onDone={() => {}}
      onClose={onClose}
      disabled={delivery.isPending || !can.known || Boolean(obstacle) || (isOff && !enabling)}
      command={[
        ...(isOff ? [shell("coffer admin delivery policy", bucket, "signed")] : []),
        shell("coffer admin delivery link", options, path.startsWith("-") && "--", bucket, path),
      ]}
    >
      <Text size="sm" c="dimmed">
        {path === "/" ? t.bucketAudience : isFolder ? t.folderAudience : t.fileAudience}
      </Text>
      {isPublic && <PublicAddress bucket={bucket} path={path} />}
      <NativeSelect
        label={t.validFor}
        data={LIVES.map((value) => ({ value, label: t.lives[value] }))}
        {...form.text("life")}
        data-autofocus
      />
      {life === "custom" && (
        <MomentInput
          label={t.expires}
          required
          error={Date.parse(end) <= Date.now() && t.notFuture}
          {...form.value("end")}
        />
      )}
      {!isPublic && (
        <PasswordInput
          label={t.password}
          description={t.passwordHint}
          autoComplete="new-password"
          minLength={8}
          maxLength={128}
          {...form.text("typed")}
        />
      )}
      {isFolder && can("s3:ListBucket") && <Checkbox label={t.listFiles} {...form.flag("listing")} />}
      {delivery.isPending && <Skeleton height={20} />}
      {isOff && !obstacle && <Checkbox label={t.enable} description={t.enableHint} {...form.flag("enabling")} />}
      {obstacle && (
        <Alert color="yellow" icon={<TriangleAlert />}>
          {obstacle}
        </Alert>
      )}
    </FormDialog>
  );
}

function PublicAddress({ bucket, path }: { bucket: string; path: string }) {
  const params = { path: { bucket }, query: { key: path } };
  const { data } = useAdmin(
    "get",
    "/v1/buckets/{bucket}/delivery/address",
    { params },
    { enabled: !path.endsWith("/") },
  );
  return (
    <Stack gap="xs">
      <Alert color="gray" icon={<Info />}>
        {t.isPublic}
      </Alert>
      {data && (
        <>
          <Text size="sm" fw={500}>
            {t.publicAddress}
          </Text>
          <Snippet text={data.url} label={t.publicAddress} />
        </>
      )}
    </Stack>
  );
}

import { Anchor, Box, Group, Skeleton, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { SearchX } from "lucide-react";
import { lazy, Suspense } from "react";
import { Link, Navigate, Route, Routes, useMatch } from "react-router";
import { useAdmin } from "../api/admin";
import { isRefusal } from "../api/http";
import { s3 } from "../api/s3";
import { explorerAt } from "../explorer/names";
import { bytes } from "../language/format";
import { usePermissions } from "../session/usePermissions";
import { useSession } from "../session/useSession";
import { Empty } from "../ui/Empty";
import { Fill } from "../ui/Fill";
import { Page } from "../ui/Page";
import { common } from "../ui/texts";
import { useParameter } from "../ui/useParameter";
import { Name } from "../ui/values";
import { Badges, fillOf } from "./Status";
import { seesSettings } from "./seesSettings";
import { t } from "./texts";
import { formerName, isDeleted, useBucket } from "./useBucket";
import { type Bucket, bucketAddress, recoveryAddress } from "./useBuckets";

const Explorer = lazy(() => import("../explorer"));
const BucketSearch = lazy(() => import("../search"));
const BucketUsage = lazy(() => import("../usage/BucketUsage"));
const Size = lazy(() => import("../bucket-size"));
const Recovery = lazy(() => import("../recovery"));
const PastFiles = lazy(() => import("../recovery/PastFiles"));
const Sharing = lazy(() => import("../sharing"));
const Connect = lazy(() => import("../keys/Connect"));
const BucketSettings = lazy(() => import("../bucket-settings"));

export default function BucketPage() {
  const name = useBucket();
  const { may, regions } = useSession();
  const query = { prefix: name, limit: 1, usage: true };
  const listed = useAdmin("get", "/v1/own-buckets", { params: { query } }).data?.items;
  const bucket = listed?.find((item) => item.name === name);
  const can = usePermissions(name);
  const lists = can("s3:ListBucket");
  const missing = useMissing(name, !!listed && !bucket && !isDeleted(name) && (lists || !may("GetUsage")));
  // The recovery page also finds a deleted bucket by its former name.
  const inRecovery = useMatch("/buckets/:bucket/recovery");
  const at = bucketAddress(name);
  const [moment] = useParameter("at");
  const inPast = useMatch("/buckets/:bucket") && moment;

  const usable = lists || can("s3:GetObject") || can("s3:PutObject");
  const onlyByRole = !usable && !moment && !isDeleted(name) && can.manage("GetBucketSize");
  const tabs = [
    (usable || !can.known) && { title: t.files, to: at },
    lists && { title: t.searchTab, to: `${at}/search` },
    (can.manage("ListDeliveryLinks") || can("s3:GetObject")) && { title: t.links, to: `${at}/links` },
    (can.manage("GetBucketSize") || can("s3:ListBucketMultipartUploads")) && { title: t.size, to: `${at}/size` },
    bucket && may("GetUsageSeries") && { title: common.usageReport, to: `${at}/usage` },
    // Those who can lose files look for this tab, which tells them whom to ask if they may not use it.
    (can.manage("GetRecoveryWindow") || can("s3:DeleteObject")) && { title: t.recovery, to: recoveryAddress(name) },
    usable && { title: t.connectTab, to: `${at}/connect` },
    seesSettings(can) && { title: t.settings, to: `${at}/settings` },
  ].filter((tab) => !!tab);
  const head = { title: formerName(name), parent: { title: t.buckets, to: "/buckets" } };
  if (missing && !inRecovery)
    return (
      <Page {...head}>
        <Empty icon={SearchX} title={t.missing} text={t.missingText} />
      </Page>
    );
  return (
    <Page
      {...head}
      aside={isDeleted(name) ? t.deletedBucket : bucket && !inPast && <Summary {...bucket} />}
      tabs={missing || isDeleted(name) ? undefined : tabs}
    >
      <Suspense key={name} fallback={<Skeleton height={200} />}>
        <Routes>
          <Route
            index
            element={
              onlyByRole ? (
                <Navigate to={`${at}/size`} replace />
              ) : (
                <Files name={name} prefixes={bucket?.prefixes ?? []} />
              )
            }
          />
          <Route path="search" element={<BucketSearch />} />
          <Route path="recovery" element={<Recovery listed={!!bucket} />} />
          <Route path="size" element={<Size />} />
          <Route path="links" element={<Sharing />} />
          <Route path="usage" element={<BucketUsage />} />
          <Route path="connect" element={<Connect bucket={bucket ?? { name, region: regions[0] ?? "" }} />} />
          <Route path="settings" element={<BucketSettings />} />
        </Routes>
      </Suspense>
    </Page>
  );
}

/** A bucket that is not listed may still be shared by another account, or be a view. */
function useMissing(bucket: string, enabled: boolean) {
  const queryFn = async () => (await s3({ method: "HEAD", bucket, action: "s3:ListBucket" })).ok;
  const { error } = useQuery({ queryKey: ["bucket-exists", bucket], queryFn, enabled });
  return enabled && isRefusal(error) && error.status === 404;
}

function Summary({ status, objects, bytes: size, keptBytes, roomBytes, region, protection }: Bucket) {
  const fill = fillOf(status);
  const figures = [
    objects !== null && size !== null && t.usage(objects, size),
    keptBytes && `${common.kept}: ${bytes(keptBytes)}`,
    roomBytes !== null && t.room(bytes(roomBytes)),
  ];
  return (
    <>
      <Badges status={status} />
      <Text size="sm" c="dimmed">
        {figures.filter(Boolean).join(" · ")}
      </Text>
      {fill && (
        <Box w={130}>
          <Fill {...fill} />
        </Box>
      )}
      <Text size="sm" c="dimmed" ml="auto" visibleFrom="md">{`${region} · ${protection}`}</Text>
    </>
  );
}

/** A person who may not list the top of the bucket begins in the first of their folders. */
function Files({ name, prefixes }: { name: string; prefixes: string[] }) {
  const [prefix] = useParameter("prefix");
  const [at] = useParameter("at");
  const first = prefixes[0];
  if (isDeleted(name) && !at) return <Navigate to={recoveryAddress(name)} replace />;
  if (first && !prefix) return <Navigate to={explorerAt(name, { prefix: first, at })} replace />;
  return (
    <>
      {prefixes.length > 1 && (
        <Group gap="sm" c="dimmed">
          {t.yourFolders}
          {prefixes.filter(Boolean).map((folder) => (
            <Anchor key={folder} component={Link} to={explorerAt(name, { prefix: folder, at })} maw="100%">
              <Name>{folder}</Name>
            </Anchor>
          ))}
        </Group>
      )}
      {at ? (
        <PastFiles bucket={name} at={at}>
          <Explorer />
        </PastFiles>
      ) : (
        <Explorer />
      )}
    </>
  );
}

import { Anchor, Group, Skeleton } from "@mantine/core";
import { lazy, Suspense } from "react";
import { Link, Navigate, Route, Routes, useMatch } from "react-router";
import { useAdmin } from "../api/admin";
import { explorerAt } from "../explorer/names";
import { bytes } from "../language/format";
import { useSession } from "../session/useSession";

import { Page } from "../ui/Page";
import { common } from "../ui/texts";
import { useParameter } from "../ui/useParameter";
import { Name } from "../ui/values";
import { t } from "./texts";
import { formerName, isDeleted, useBucket } from "./useBucket";
import { type Bucket, bucketAddress, recoveryAddress } from "./useBuckets";

const Explorer = lazy(() => import("../explorer"));
const BucketSearch = lazy(() => import("../search"));
const BucketUsage = lazy(() => import("../usage/BucketUsage"));
const Recovery = lazy(() => import("../recovery"));
const PastFiles = lazy(() => import("../recovery/PastFiles"));
const Sharing = lazy(() => import("../sharing"));
const Connect = lazy(() => import("../keys/Connect"));
const BucketSettings = lazy(() => import("../bucket-settings"));

export function BucketPage() {
  const name = useBucket();
  const { may, regions } = useSession();
  const query = { prefix: name, limit: 1, usage: true };
  const bucket = useAdmin("get", "/v1/own-buckets", { params: { query } }).data?.items.find(
    (item) => item.name === name,
  );

  const at = bucketAddress(name);
  const [moment] = useParameter("at");
  const inPast = useMatch("/buckets/:bucket") && moment;
  const tabs = [
    { title: t.files, to: at },
    { title: t.searchTab, to: `${at}/search` },
    { title: t.links, to: `${at}/links` },
    ...(bucket && may("GetUsageSeries") ? [{ title: common.usageReport, to: `${at}/usage` }] : []),
    { title: t.recovery, to: recoveryAddress(name) },
    { title: t.connectTab, to: `${at}/connect` },
    { title: t.settings, to: `${at}/settings` },
  ];
  return (
    <Page
      title={formerName(name)}
      description={isDeleted(name) ? t.deletedBucket : summary(inPast ? undefined : bucket)}
      parent={{ title: t.buckets, to: "/buckets" }}
      tabs={isDeleted(name) ? undefined : tabs}
    >
      <Suspense key={name} fallback={<Skeleton height={200} />}>
        <Routes>
          <Route index element={<Files name={name} prefixes={bucket?.prefixes ?? []} />} />
          <Route path="search" element={<BucketSearch />} />
          <Route path="recovery" element={<Recovery listed={!!bucket} />} />
          <Route path="links" element={<Sharing />} />
          <Route path="usage" element={<BucketUsage />} />
          <Route path="connect" element={<Connect bucket={bucket ?? { name, region: regions[0] ?? "" }} />} />
          <Route path="settings" element={<BucketSettings />} />
        </Routes>
      </Suspense>
    </Page>
  );
}

/** An unknown bucket keeps the line's height, so that the page does not jump when the answer arrives. */
function summary(bucket: Bucket | undefined): string {
  if (!bucket) return "\u00a0";
  const usage = bucket.objects !== null && bucket.bytes !== null ? [t.usage(bucket.objects, bucket.bytes)] : [];
  const kept = bucket.keptBytes ? [`${common.kept}: ${bytes(bucket.keptBytes)}`] : [];
  return [...usage, ...kept, bucket.region, bucket.protection].join(" · ");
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

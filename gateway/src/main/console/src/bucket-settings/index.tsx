import { SimpleGrid, Stack, Text } from "@mantine/core";
import type { ReactNode } from "react";
import { isRefusal } from "../api/http";
import { useBucket } from "../buckets/useBucket";
import { AutomaticCuts } from "../hardware/AutomaticCuts";
import { LimitCards } from "../limits/LimitCards";
import { IndexCard } from "../search/IndexCard";
import { Failure } from "../ui/Failure";
import { AccessLogs } from "./AccessLogs";
import { Compression } from "./Compression";
import { Cors } from "./Cors";
import { DefaultClass } from "./DefaultClass";
import { Delivery } from "./Delivery";
import { Encryption } from "./Encryption";
import { Inventories } from "./Inventories";
import { Lifecycle } from "./Lifecycle";
import { Notifications } from "./Notifications";
import { ObjectLock } from "./ObjectLock";
import { Policy } from "./Policy";
import { PublicAccess } from "./PublicAccess";
import { Replication } from "./Replication";
import { useStored } from "./SettingCard";
import { Tags } from "./Tags";
import { t } from "./texts";
import { Versioning, versioning } from "./Versioning";
import { Website } from "./Website";

export default function BucketSettings() {
  const bucket = useBucket();
  const { error } = useStored(versioning);
  if (isRefusal(error, "NoSuchBucket")) return <Failure error={error} />;
  return (
    <Stack gap="lg">
      <Cards title={t.dataGroup}>
        <Versioning />
        <ObjectLock />
        <Lifecycle />
        <Encryption />
        <Replication />
        <DefaultClass />
      </Cards>
      <Cards title={t.accessGroup}>
        <Policy />
        <PublicAccess />
        <Cors />
        <AccessLogs />
      </Cards>
      <Cards title={t.publishingGroup}>
        <Website />
        <Delivery />
      </Cards>
      <Cards title={t.otherGroup}>
        <LimitCards kind="bucket" name={bucket} />
        <Notifications />
        <Inventories />
        <IndexCard />
        <Compression />
        <AutomaticCuts bucket={bucket} />
        <Tags />
      </Cards>
    </Stack>
  );
}

function Cards({ title, children }: { title: string; children: ReactNode }) {
  return (
    <Stack gap="xs">
      <Text c="dimmed" fw={500}>
        {title}
      </Text>
      <SimpleGrid cols={{ base: 1, md: 2 }}>{children}</SimpleGrid>
    </Stack>
  );
}

import { Text } from "@mantine/core";
import { useAdmin } from "../api/admin";
import { isRefusal } from "../api/http";
import { useBucket } from "../buckets/useBucket";
import { LIVE, ofBucket } from "../replication/parts";
import { ReplicationTable, StartButton } from "../replication/Replications";
import { t } from "../replication/texts";
import { Withheld } from "../ui/Failure";
import { Loaded } from "../ui/Loaded";
import { Section } from "../ui/Page";

export function Replication() {
  const bucket = useBucket();
  const query = useAdmin("get", "/v1/buckets/{bucket}/replication", ofBucket(bucket), {
    refetchInterval: ({ state }) => (state.data?.items.length ? LIVE.refetchInterval : false),
  });
  return (
    <Section title={t.replication} description={t.cardText} actions={<StartButton bucket={bucket} />}>
      {isRefusal(query.error, "AccessDenied") ? (
        <Withheld permission={undefined} />
      ) : (
        <Loaded query={query} height={22}>
          {({ items }) =>
            items.length === 0 ? (
              <Text>{t.notReplicated}</Text>
            ) : (
              <ReplicationTable compact rows={{ items, error: null, retry: query.refetch }} />
            )
          }
        </Loaded>
      )}
    </Section>
  );
}

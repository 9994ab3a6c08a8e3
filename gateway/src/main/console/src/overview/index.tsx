import "./overview.css";
import { SimpleGrid } from "@mantine/core";
import { Alarms } from "../alarms/Alarms";
import { StateUnknown } from "../alarms/StateUnknown";
import { useAdmin } from "../api/admin";
import { Loaded } from "../ui/Loaded";
import { Page } from "../ui/Page";
import { Capacity } from "./Capacity";
import { History } from "./History";
import { POLLING, useOutdated } from "./polling";
import { RunningJobs } from "./RunningJobs";
import { Tolerance } from "./Tolerance";
import { t } from "./texts";

export default function Overview() {
  const health = useAdmin("get", "/v1/health", undefined, POLLING);
  const outdated = useOutdated(health);
  return (
    <Page title={t.overview}>
      {outdated ? (
        <StateUnknown error={health.error} />
      ) : (
        <Loaded query={health} height={236}>
          {({ causes, notices, tolerance, capacity }) => (
            <>
              <Alarms causes={causes} notices={notices} />
              {capacity && (
                <SimpleGrid cols={{ base: 1, md: 3 }}>
                  <Tolerance tolerance={tolerance} />
                  <Capacity capacity={capacity} />
                  <RunningJobs />
                </SimpleGrid>
              )}
            </>
          )}
        </Loaded>
      )}
      <History />
    </Page>
  );
}

import { SimpleGrid } from "@mantine/core";
import { useOwnKeys } from "../keys/useOwnKeys";
import { useSession } from "../session/useSession";
import { t as sections } from "../shell/texts";
import { Page } from "../ui/Page";
import { Approvals } from "./Approvals";
import { BackupTargets } from "./BackupTargets";
import { Hardening } from "./Hardening";
import { Safeguards } from "./Safeguards";
import { SecondFactor } from "./SecondFactor";
import { Secrets } from "./Secrets";

export default function Security() {
  const { may } = useSession();
  const self = useOwnKeys();
  return (
    <Page title={sections.security}>
      <Approvals />
      <SimpleGrid cols={{ base: 1, md: 2 }}>
        {self && may("GetSecondFactor") && <SecondFactor {...self} />}
        {may("GetSafeguards") && <Safeguards />}
      </SimpleGrid>
      {may("ListBackupTargets") && <BackupTargets />}
      {may("GetHardening") && <Hardening />}
      {may("GetSecrets") && <Secrets />}
    </Page>
  );
}

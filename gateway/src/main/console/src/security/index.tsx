import { SimpleGrid } from "@mantine/core";
import { useSession } from "../session/useSession";
import { t as sections } from "../shell/texts";
import { Page } from "../ui/Page";
import { Approvals } from "./Approvals";
import { Safeguards } from "./Safeguards";

export default function Security() {
  const { may } = useSession();
  return (
    <Page title={sections.security}>
      <Approvals />
      <SimpleGrid cols={{ base: 1, md: 2 }}>{may("GetSafeguards") && <Safeguards />}</SimpleGrid>
    </Page>
  );
}

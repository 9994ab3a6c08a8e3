import { Box, Button, Group, Text } from "@mantine/core";
import { admin, type Schema, useAdmin } from "../api/admin";
import { bytes } from "../language/format";
import { useSession } from "../session/useSession";
import { shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { Failure } from "../ui/Failure";
import { Section } from "../ui/Page";
import { common } from "../ui/texts";
import { useDialog } from "../ui/useDialog";
import { State } from "../ui/values";
import { t } from "./texts";

type Held = Schema["ListedOrphans"];

const REASONS: Record<string, string> = { MANY: t.manyOrphans, RESTORED: t.restoredOrphans, OLDER: t.olderOrphans };

/** The orphan chunks that wait for an operator's decision. Usually there are none, and nothing is shown. */
export function Orphans() {
  const { may } = useSession();
  const [dialog, open] = useDialog();
  const { data, error, refetch } = useAdmin("get", "/v1/orphans", {}, { refetchInterval: 10_000 });
  if (error) return <Failure error={error} retry={refetch} />;
  if (!data?.items.length) return null;
  const deletable = (disk: string) => data.items.filter((held) => held.diskId === disk && held.reason !== "OLDER");
  return (
    <Section title={t.heldOrphans} description={t.heldOrphansText}>
      {data.items.map((held) => (
        <Group key={held.diskId + held.reason} gap="sm" align="flex-start">
          <Box flex="1 1 240px" className="wraps">
            <Text size="sm" fw={500}>
              {t.orphansOn(held.chunks, bytes(held.bytes), `${held.node}:${held.path}`)}
            </Text>
            <Text size="sm" c="dimmed">
              {REASONS[held.reason]}
            </Text>
          </Box>
          {held.state === "ALLOWED" && <State tone="neutral">{t.beingDeleted}</State>}
          {held.state === "HELD" && held.reason !== "OLDER" && may("DeleteOrphans") && (
            <Button
              size="xs"
              variant="default"
              onClick={() => open((close) => <Delete disk={held} all={deletable(held.diskId)} onClose={close} />)}
            >
              {common.delete}
            </Button>
          )}
        </Group>
      ))}
      {dialog}
    </Section>
  );
}

/** The server deletes by disk, so the dialog names everything on that disk that would go. */
function Delete({ disk, all, onClose }: { disk: Held; all: Held[]; onClose: () => void }) {
  return (
    <FormDialog
      title={t.deleteOrphans}
      submit={common.delete}
      destructive
      confirmWith={disk.path || disk.diskId}
      onClose={onClose}
      command={shell("coffer admin orphan delete", disk.diskId)}
      onSubmit={() => admin.DELETE("/v1/orphans/{disk}", { params: { path: { disk: disk.diskId } } })}
    >
      <Text size="sm">{t.deleteOrphansText(bytes(all.reduce((total, held) => total + held.bytes, 0)))}</Text>
    </FormDialog>
  );
}

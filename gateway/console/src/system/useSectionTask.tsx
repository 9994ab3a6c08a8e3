import { Anchor, Text } from "@mantine/core";
import { useAdmin } from "../api/admin";
import { useSession } from "../session/useSession";
import { Dialog } from "../ui/Dialog";
import { manualAt } from "../ui/manual";
import { common } from "../ui/texts";
import { type useDialog, useRequestedAction } from "../ui/useDialog";
import { isFixed, obstacleOf, SettingsDialog, subjectOf } from "./SettingsDialog";

/** Opens the form of a section for `?do=TASK`, or says why only the hosts can change it. */
export function useSectionTask(task: string, name: string, open: ReturnType<typeof useDialog>[1]) {
  const { may } = useSession();
  const section = useAdmin("get", "/v1/config/sections").data?.items.find((each) => each.name === name);
  const show = () => {
    if (!section || !may("ChangeConfig")) return;
    open((close) =>
      isFixed(section) ? (
        <Dialog title={subjectOf(section)} onClose={close}>
          <Text className="wraps">{obstacleOf(section)}</Text>
          <Anchor href={manualAt("deploy/cluster-settings")} target="_blank">
            {common.manual}
          </Anchor>
        </Dialog>
      ) : (
        <SettingsDialog section={section} onClose={close} />
      ),
    );
  };
  useRequestedAction(task, show, !!section);
}

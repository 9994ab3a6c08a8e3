import { Button, Text } from "@mantine/core";
import { admin, useAdmin } from "../api/admin";
import { isRefusal } from "../api/http";
import { OnOff } from "../bucket-settings/SettingCard";
import { useBucket } from "../buckets/useBucket";
import { usePermissions } from "../session/usePermissions";
import { shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { Loaded } from "../ui/Loaded";
import { Section } from "../ui/Page";
import { useDialog, useRequestedAction } from "../ui/useDialog";
import { t } from "./texts";

const INDEX = "/v1/buckets/{bucket}/search-index";
const POLL_MILLIS = 2000;

/** The state of a bucket's index, which is asked for again while it is being built or removed. */
export function useIndex(bucket: string) {
  return useAdmin(
    "get",
    INDEX,
    { params: { path: { bucket } } },
    {
      enabled: usePermissions(bucket).manage("GetSearchIndex"),
      refetchInterval: ({ state }) =>
        ["building", "removing"].includes(state.data?.state ?? "") ? POLL_MILLIS : false,
    },
  );
}

export function IndexCard() {
  const bucket = useBucket();
  const query = useIndex(bucket);
  const can = usePermissions(bucket);
  const [dialog, open] = useDialog();
  const params = { path: { bucket } };
  const changes = {
    enable: () => admin.PUT(INDEX, { params }),
    rebuild: () => admin.POST("/v1/buckets/{bucket}/search-index/rebuild", { params }),
    disable: () => admin.DELETE(INDEX, { params }),
  };
  const ask = (verb: keyof typeof changes) =>
    open((close) => (
      <FormDialog
        title={t.index}
        submit={t.verbs[verb]}
        command={shell(`coffer admin search ${verb}`, bucket)}
        onSubmit={changes[verb]}
        onClose={close}
      >
        <Text>{t.effects[verb]}</Text>
      </FormDialog>
    ));
  const on = ["building", "ready"].includes(query.data?.state ?? "");
  useRequestedAction("index", () => on || ask("enable"), query.data !== undefined);
  const verbs = on ? (["rebuild", "disable"] as const) : (["enable"] as const);
  const actions =
    can.manage("EnableSearchIndex") &&
    verbs.map((verb) => (
      <Button key={verb} variant="default" size="xs" onClick={() => ask(verb)}>
        {t.verbs[verb]}
      </Button>
    ));
  if (!query.isEnabled || isRefusal(query.error, "AccessDenied")) return null;
  return (
    <Section
      title={t.index}
      description={t.indexText}
      actions={
        query.data && (
          <>
            <OnOff on={on} />
            {actions}
          </>
        )
      }
    >
      <Loaded query={query} height={22}>
        {({ state, objects, indexedObjects, waitingChanges, failure }) =>
          state !== "off" && (
            <Text>
              {state === "ready" && t.ready(indexedObjects, waitingChanges)}
              {state === "building" && t.building(Math.min(indexedObjects, objects), objects)}
              {state === "removing" && t.removing}

              {failure && ` ${failure}`}
            </Text>
          )
        }
      </Loaded>
      {dialog}
    </Section>
  );
}

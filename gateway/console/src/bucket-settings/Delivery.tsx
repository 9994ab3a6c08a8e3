import { Button, Group, Text } from "@mantine/core";
import { useState } from "react";
import { admin, useAdmin } from "../api/admin";
import { useBucket } from "../buckets/useBucket";
import { usePermissions } from "../session/usePermissions";
import { shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { Loaded } from "../ui/Loaded";
import { showDone } from "../ui/notices";
import { useDialog } from "../ui/useDialog";
import { Facts, State } from "../ui/values";
import type { Fields } from "./EditDialog";
import { ChoiceField, KeyField, TextField, Warning } from "./fields";
import { SettingCard } from "./SettingCard";
import { inProfile, type Switches } from "./stores";
import { t } from "./texts";

const POLICY = "delivery.policy";
const ADDRESS = "delivery.address";
const CACHE_CONTROL = "delivery.cache-control";
const store = inProfile(POLICY, ADDRESS, CACHE_CONTROL);

export function Delivery() {
  return (
    <SettingCard
      title={t.delivery}
      description={t.deliveryText}
      store={store}
      form={Form}
      isOn={(switches) => switches[POLICY] !== "off"}
      feature="features.delivery"
    >
      {(switches) =>
        switches[POLICY] !== "off" && <Host wanted={switches[POLICY]} cacheControl={switches[CACHE_CONTROL]} />
      }
    </SettingCard>
  );
}

function Host({ wanted, cacheControl }: { wanted?: string; cacheControl?: string }) {
  const bucket = useBucket();
  const can = usePermissions(bucket);
  const [dialog, open] = useDialog();
  const delivery = useAdmin("get", "/v1/buckets/{bucket}/delivery", { params: { path: { bucket } } });
  return (
    <Loaded query={delivery} height={22}>
      {({ effectivePolicy: policy, why, address }) => (
        <>
          <Facts
            facts={[
              [
                t.audience,
                policy === "public" ? (
                  <State key="public" tone="warning">
                    {t.audiencePublic}
                  </State>
                ) : policy === "signed" ? (
                  t.audienceSigned
                ) : (
                  t.audienceOff
                ),
              ],
              address ? [t.address, address] : false,
              cacheControl ? ["Cache-Control", cacheControl] : false,
            ]}
          />
          {why && policy !== wanted && <Text c="dimmed">{why}</Text>}
          {policy !== "off" && can.manage("PurgeDeliveryCache") && (
            <Group>
              <Button
                variant="default"
                size="xs"
                onClick={() => open((close) => <Purge bucket={bucket} onClose={close} />)}
              >
                {t.purge}
              </Button>
            </Group>
          )}
          {dialog}
        </>
      )}
    </Loaded>
  );
}

function Form({ value, onChange }: Fields<Switches>) {
  const field = (name: string) => ({
    value: value[name] ?? "",
    onChange: (text = "") => onChange({ ...value, [name]: text }),
  });
  return (
    <>
      <ChoiceField
        label={t.audience}
        {...field(POLICY)}
        choices={[
          ["off", t.audienceOff],
          ["signed", t.audienceSigned],
          ["public", t.audiencePublic],
        ]}
      />
      {value[POLICY] === "public" && <Warning>{t.deliveryIsPublic}</Warning>}
      <TextField
        label={t.address}
        description={t.addressText}
        placeholder="https://cdn.example.com"
        {...field(ADDRESS)}
      />
      <TextField
        label="Cache-Control"
        description={t.cacheControlText}
        placeholder="max-age=3600"
        {...field(CACHE_CONTROL)}
      />
    </>
  );
}

function Purge({ bucket, onClose }: { bucket: string; onClose: () => void }) {
  const [prefix, setPrefix] = useState<string>();
  const purge = async () => {
    await admin.POST("/v1/buckets/{bucket}/delivery/purge", { params: { path: { bucket } }, body: { prefix } });
    showDone(t.purged);
  };
  return (
    <FormDialog
      title={t.purge}
      submit={t.purge}
      onClose={onClose}
      onSubmit={purge}
      command={shell("coffer admin delivery purge", bucket, prefix)}
    >
      <Text>{t.purgeText}</Text>
      <KeyField label={t.prefix} placeholder={t.wholeBucket} data-autofocus value={prefix} onChange={setPrefix} />
    </FormDialog>
  );
}

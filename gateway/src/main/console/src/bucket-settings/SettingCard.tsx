import { Button, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { isRefusal } from "../api/http";
import { useBucket } from "../buckets/useBucket";
import { useDialog } from "../ui/Dialog";
import { Withheld } from "../ui/Failure";
import { Loaded } from "../ui/Loaded";
import { Section } from "../ui/Page";
import { common } from "../ui/texts";
import { type Editable, EditDialog } from "./EditDialog";
import { readProfile, type Store } from "./stores";
import { t } from "./texts";

export function useStored<T>(store: Store<T>) {
  const bucket = useBucket();
  return useQuery({ queryKey: ["bucket-setting", bucket, store.name], queryFn: () => store.read(bucket) });
}

/** Says which profile has switched a feature off. It is undefined if none has, or if the person may not read the profile. */
export function useSwitchedOff(feature: string | undefined): string | undefined {
  const bucket = useBucket();
  const { data } = useQuery({ queryKey: ["bucket-profile", bucket], queryFn: () => readProfile(bucket) });
  const setting = data?.effective.find(({ name }) => name === feature);
  return setting && ["false", "off"].includes(setting.value) ? t.switchedOff(setting.name, setting.source) : undefined;
}

interface Props<T> extends Editable<T> {
  description: string;
  /** The profile setting that can switch it off. An existing configuration can then still be removed. */
  feature?: string;
  /** Shows the present value. */
  children: (document: T) => ReactNode;
}

/** One setting with its present value. Each card loads and fails on its own. */
export function SettingCard<T extends object>({ description, feature, children, ...setting }: Props<T>) {
  const stored = useStored(setting.store);
  const off = useSwitchedOff(feature);
  const unused = stored.data !== undefined && Object.keys(stored.data).length === 0;
  return (
    <Section title={setting.title} description={description} actions={!(off && unused) && <EditButton {...setting} />}>
      {isRefusal(stored.error, "AccessDenied") ? (
        <Withheld permission={stored.error.permission} />
      ) : (
        <Loaded query={stored} height={22}>
          {(document) => !(off && unused) && children(document)}
        </Loaded>
      )}
      {off && <Text c="dimmed">{off}</Text>}
    </Section>
  );
}

export function EditButton<T extends object>({ label, ...setting }: Editable<T> & { label?: string }) {
  const [dialog, open] = useDialog();
  const { data, error } = useStored(setting.store);
  return (
    <>
      {data && !error && (
        <Button
          variant="default"
          size="xs"
          aria-label={label ?? t.editSetting(setting.title)}
          onClick={() => open((close) => <EditDialog {...setting} before={data} onClose={close} />)}
        >
          {label ?? common.edit}
        </Button>
      )}
      {dialog}
    </>
  );
}

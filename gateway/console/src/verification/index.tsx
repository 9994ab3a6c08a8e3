import { Button, Checkbox } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { ScanSearch } from "lucide-react";
import { admin, answer } from "../api/admin";
import { nullIf } from "../api/queries";
import { shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { Empty } from "../ui/Empty";
import { Loaded } from "../ui/Loaded";
import { PlaceInput } from "../ui/nameInputs";
import { act } from "../ui/notices";
import { Page } from "../ui/Page";
import { useDialog, useRequestedAction } from "../ui/useDialog";
import { useForm } from "../ui/useForm";
import { Result } from "./Result";
import { t } from "./texts";

export default function Verification() {
  const [dialog, open] = useDialog();
  const query = useQuery({
    queryKey: ["verification"],
    queryFn: () => answer(admin.GET("/v1/verification")).catch(nullIf("NoSuchVerification")),
    refetchInterval: ({ state }) => (state.data?.state === "RUNNING" ? 2000 : 15_000),
  });
  const begin = () => open((close) => <Start onClose={close} />);
  useRequestedAction("start", () => query.data?.state !== "RUNNING" && begin(), !query.isPending);
  const start = <Button onClick={begin}>{t.start}</Button>;
  const stop = <Button onClick={() => act(() => admin.DELETE("/v1/verification"))}>{t.stop}</Button>;
  const empty = <Empty icon={ScanSearch} title={t.none} text={t.noneText} />;
  return (
    <Page title={t.title} description={t.about} actions={query.data?.state === "RUNNING" ? stop : start}>
      <Loaded query={query}>{(run) => (run ? <Result run={run} /> : empty)}</Loaded>
      {dialog}
    </Page>
  );
}

function Start({ onClose }: { onClose: () => void }) {
  const form = useForm({ place: "", quick: false, readTiers: false });
  const { place, quick, readTiers } = form.values;
  const [bucket, ...path] = place.split("/");
  return (
    <FormDialog
      title={t.start}
      submit={t.begin}
      onClose={onClose}
      onSubmit={() => admin.POST("/v1/verification", { body: { bucket, prefix: path.join("/"), quick, readTiers } })}
      command={shell("coffer admin verification start", place, quick && "--quick", readTiers && "--read-tiers")}
    >
      <PlaceInput label={t.scope} description={t.scopeHint} data-autofocus {...form.value("place")} />
      <Checkbox label={t.quick} description={t.quickText} disabled={readTiers} {...form.flag("quick")} />
      <Checkbox label={t.readTiers} description={t.readTiersHint} disabled={quick} {...form.flag("readTiers")} />
    </FormDialog>
  );
}

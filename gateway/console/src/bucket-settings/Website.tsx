import { Group, SimpleGrid, Text } from "@mantine/core";
import { useBucket } from "../buckets/useBucket";
import { usePermissions } from "../session/usePermissions";
import { Facts } from "../ui/values";
import type { Fields } from "./EditDialog";
import { ChoiceField, FlagField, KeyField, RuleList, SelectField, TextField, unlessEmpty } from "./fields";
import { EditButton, SettingCard, useStored } from "./SettingCard";
import { CheckTypes, SiteCheck } from "./SiteCheck";
import { inProfile, inS3, type Switches } from "./stores";
import { t } from "./texts";

interface Redirect {
  HostName?: string;
  Protocol?: string;
  ReplaceKeyPrefixWith?: string;
  ReplaceKeyWith?: string;
  HttpRedirectCode?: string;
}

interface Rule {
  Condition?: { KeyPrefixEquals?: string; HttpErrorCodeReturnedEquals?: string };
  Redirect?: Redirect;
}

interface Configuration {
  IndexDocument?: { Suffix?: string };
  ErrorDocument?: { Key?: string };
  RedirectAllRequestsTo?: Redirect;
  RoutingRules?: Rule[];
}

const store = inS3<Configuration>({
  name: "website",
  root: "WebsiteConfiguration",
  action: "BucketWebsite",
  put: ["put-bucket-website", "--website-configuration"],
  remove: ["delete-bucket-website", "s3:DeleteBucketWebsite"],
  missing: "NoSuchWebsiteConfiguration",
});

const SINGLE_PAGE = "website.single-page";
const LISTING = "website.listing";
const options = inProfile(SINGLE_PAGE, LISTING);

export function Website() {
  const before = useStored(options).data;
  const can = usePermissions(useBucket());
  return (
    <SettingCard title={t.website} description={t.websiteText} store={store} form={Form} feature="features.website">
      {({ IndexDocument, ErrorDocument, RedirectAllRequestsTo, RoutingRules }) => (
        <>
          <Facts
            facts={[
              RedirectAllRequestsTo
                ? [t.redirectsTo, RedirectAllRequestsTo.HostName]
                : [t.startPage, IndexDocument?.Suffix],
              ErrorDocument ? [t.errorPage, ErrorDocument.Key] : false,
              RoutingRules ? [t.redirects, RoutingRules.length] : false,
            ]}
          />
          <SiteCheck />
          {IndexDocument && (
            <Group gap="xs">
              {before && (
                <EditButton
                  title={t.siteOptions}
                  label={t.siteOptions}
                  store={options}
                  form={Options}
                  before={before}
                />
              )}
              {can.manage("CorrectTypes") && <CheckTypes />}
            </Group>
          )}
        </>
      )}
    </SettingCard>
  );
}

function Form({ value, onChange, before }: Fields<Configuration> & { before: Configuration }) {
  const { IndexDocument, ErrorDocument, RedirectAllRequestsTo: redirect, RoutingRules = [] } = value;
  const set = (changes: Configuration) => onChange({ ...value, ...changes });
  const modes: Record<string, Configuration> = {
    files: before.IndexDocument ? before : { IndexDocument: { Suffix: "index.html" } },
    redirect: before.RedirectAllRequestsTo ? before : { RedirectAllRequestsTo: {} },
  };
  return (
    <>
      <ChoiceField
        label={t.state}
        value={redirect ? "redirect" : IndexDocument ? "files" : "off"}
        onChange={(mode) => onChange(modes[mode] ?? {})}
        choices={[
          ["off", t.off],
          ["files", t.serveFiles, t.serveFilesText],
          ["redirect", t.redirectAll],
        ]}
      />
      {redirect && (
        <HostFields required value={redirect} onChange={(RedirectAllRequestsTo) => set({ RedirectAllRequestsTo })} />
      )}
      {IndexDocument && (
        <>
          <SimpleGrid cols={2}>
            <TextField
              label={t.startPage}
              required
              value={IndexDocument.Suffix}
              onChange={(Suffix) => set({ IndexDocument: { Suffix } })}
            />
            <KeyField
              label={t.errorPage}
              placeholder="404.html"
              value={ErrorDocument?.Key}
              onChange={(Key) => set({ ErrorDocument: unlessEmpty({ Key }) })}
            />
          </SimpleGrid>
          <Text fw={500}>{t.redirects}</Text>
          <RuleList<Rule>
            value={RoutingRules}
            onChange={(rules) => set({ RoutingRules: unlessEmpty(rules) })}
            fresh={() => ({ Redirect: {} })}
            summary={summary}
            form={(fields) => <RuleForm {...fields} />}
          />
        </>
      )}
    </>
  );
}

function summary({ Condition = {}, Redirect = {} }: Rule): string {
  const status = Condition.HttpErrorCodeReturnedEquals;
  const from = `/${Condition.KeyPrefixEquals ?? ""}*${status ? ` (${status})` : ""}`;
  const path = Redirect.ReplaceKeyWith ?? `${Redirect.ReplaceKeyPrefixWith ?? Condition.KeyPrefixEquals ?? ""}*`;
  return `${from} → ${Redirect.HostName ?? ""}/${path}`;
}

function HostFields({ value, onChange, required }: Fields<Redirect> & { required?: boolean }) {
  return (
    <SimpleGrid cols={2}>
      <TextField
        label={t.host}
        required={required}
        placeholder="www.example.com"
        value={value.HostName}
        onChange={(HostName) => onChange({ ...value, HostName })}
      />
      <SelectField
        label={t.protocol}
        choices={{ "": t.unchanged, https: "HTTPS", http: "HTTP" }}
        value={value.Protocol ?? ""}
        onChange={(Protocol) => onChange({ ...value, Protocol: Protocol || undefined })}
      />
    </SimpleGrid>
  );
}

function RuleForm({ value: rule, onChange }: Fields<Rule>) {
  const { Condition = {}, Redirect = {} } = rule;
  const condition = (member: keyof typeof Condition) => ({
    value: Condition[member],
    onChange: (text?: string) => onChange({ ...rule, Condition: unlessEmpty({ ...Condition, [member]: text }) }),
  });
  const target = (member: keyof Redirect) => ({
    value: Redirect[member],
    onChange: (text?: string) => onChange({ ...rule, Redirect: { ...Redirect, [member]: text } }),
  });
  return (
    <>
      <SimpleGrid cols={2} style={{ alignItems: "end" }}>
        <KeyField label={t.ifPrefix} placeholder="old/" {...condition("KeyPrefixEquals")} />
        <TextField label={t.ifStatus} placeholder="404" {...condition("HttpErrorCodeReturnedEquals")} />
        <KeyField label={t.replacePrefix} placeholder="new/" {...target("ReplaceKeyPrefixWith")} />
        <KeyField label={t.replaceKey} {...target("ReplaceKeyWith")} />
      </SimpleGrid>
      <HostFields value={Redirect} onChange={(Redirect) => onChange({ ...rule, Redirect })} />
      <TextField label={t.redirectStatus} placeholder="301" {...target("HttpRedirectCode")} />
    </>
  );
}

function Options({ value, onChange }: Fields<Switches>) {
  const flag = (name: string) => ({
    value: value[name] === "true",
    onChange: (on: boolean) => onChange({ ...value, [name]: String(on) }),
  });
  return (
    <>
      <FlagField label={t.singlePage} description={t.singlePageText} {...flag(SINGLE_PAGE)} />
      <FlagField label={t.listing} description={t.listingText} {...flag(LISTING)} />
    </>
  );
}

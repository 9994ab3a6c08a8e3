import { Autocomplete, NativeSelect, Text, Textarea, TextInput } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { admin, useAdmin } from "../api/admin";
import { shell } from "../ui/Command";
import { FormDialog } from "../ui/Dialog";
import { common } from "../ui/texts";
import { useForm } from "../ui/useForm";
import { t } from "./texts";

const KINDS = ["website", "delivery"] as const;

/** Adds a domain, or sets the certificate of the given one. */
export function DomainDialog({
  domain,
  replaces,
  onClose,
}: {
  domain?: string;
  replaces?: boolean;
  onClose: () => void;
}) {
  const form = useForm({ name: "", bucket: "", kind: "website", certificate: "", key: "" });
  const { name, bucket, kind, certificate, key } = form.values;
  const [prefix] = useDebouncedValue(bucket, 200);
  const buckets = useAdmin("get", "/v1/buckets", { params: { query: { prefix, limit: 20 } } }, { enabled: !domain });
  const names = buckets.data?.items.map((one) => one.name);
  const kinds = KINDS.map((value) => ({ value, label: t[value] }));
  const pem = { certificate, key: key || undefined };
  const needsPem = Boolean(domain || certificate || key);
  const files = [needsPem && "--certificate=fullchain.pem", key && "--key=privkey.pem"];
  const words = domain ? ["set-certificate", domain] : ["add", name, bucket, "--kind", kind];
  const area = { rows: 3, spellCheck: false, autoComplete: "off", placeholder: "-----BEGIN …" };
  const save = () =>
    domain
      ? admin.PUT("/v1/domains/{domain}/certificate", { params: { path: { domain } }, body: pem })
      : admin.POST("/v1/domains", { body: { name, bucket, kind, ...(needsPem && pem) } });
  return (
    <FormDialog
      title={domain ? `${replaces ? t.replaceCertificate : t.setCertificate}: ${domain}` : t.add}
      submit={replaces ? t.replaceCertificate : domain ? common.save : t.add}
      onSubmit={save}
      onClose={onClose}
      command={shell("coffer admin domain", words, files)}
    >
      {!domain && (
        <>
          <TextInput label={t.domain} description={t.domainHint} required data-autofocus {...form.text("name")} />
          <Autocomplete label={t.bucket} required data={names} {...form.value("bucket")} />
          <NativeSelect label={t.serves} description={t.servesHint} data={kinds} {...form.text("kind")} />
          <Text size="sm">{t.optional}</Text>
        </>
      )}
      <Textarea label={t.chain} required={needsPem} data-autofocus {...area} {...form.text("certificate")} />
      <Textarea label={t.key} description={t.keyHint} {...area} {...form.text("key")} />
    </FormDialog>
  );
}

import { Button, Menu, Text } from "@mantine/core";
import { Globe, Plus } from "lucide-react";
import { admin, type Schema, useAdmin } from "../api/admin";
import { rowsOf } from "../api/queries";
import { useSession } from "../session/useSession";
import { FailedOrder, TONES } from "../system/Certificates";
import { t as system } from "../system/texts";
import { shell } from "../ui/Command";
import { stateColumn, textColumn, timeColumn } from "../ui/columns";
import { type Column, DataTable } from "../ui/DataTable";
import { FormDialog } from "../ui/Dialog";
import { Empty } from "../ui/Empty";
import { Page } from "../ui/Page";
import { menuColumn } from "../ui/RowMenu";
import { common } from "../ui/texts";
import { useDialog } from "../ui/useDialog";
import { DomainDialog } from "./DomainDialog";
import { t } from "./texts";

type Domain = Schema["ListedDomain"];

export default function Domains() {
  const mayChange = useSession().may("AddDomain");
  const [dialog, open] = useDialog();
  // A cluster has at most a thousand domains.
  const rows = rowsOf(useAdmin("get", "/v1/domains", { params: { query: { limit: 1000 } } }), (page) => page.items);
  const certificates = useAdmin("get", "/v1/certificates").data?.items;
  const certificateOf = ({ name, certificateExpires }: Domain) =>
    certificates?.find((one) => one.name === name && one.kind === (certificateExpires ? "DOMAIN" : "ACME"));
  const edit = (domain?: string, replaces?: boolean) =>
    open((close) => <DomainDialog domain={domain} replaces={replaces} onClose={close} />);
  const remove = (domain: string, whole: boolean) =>
    open((close) => (
      <FormDialog
        title={`${whole ? t.remove : t.removeCertificate}: ${domain}`}
        submit={common.remove}
        destructive
        onClose={close}
        onSubmit={() =>
          admin.DELETE(whole ? "/v1/domains/{domain}" : "/v1/domains/{domain}/certificate", {
            params: { path: { domain } },
          })
        }
        command={shell("coffer admin domain", whole ? "remove" : "remove-certificate", domain)}
      >
        <Text size="sm">{whole ? t.removeText : t.removeCertificateText}</Text>
      </FormDialog>
    ));
  const columns: Column<Domain>[] = [
    textColumn(t.domain, (row) => row.name),
    textColumn(t.bucket, (row) => (row.state === "ACTIVE" ? row.bucket : t.gone(row.bucket)), { wideOnly: true }),
    textColumn(t.serves, (row) => (row.kind === "website" ? t.website : t.delivery), { wideOnly: true }),
    stateColumn(
      t.certificate,
      (row) => {
        const state = certificateOf(row)?.state;
        return state ? [TONES[state], system.validity[state]] : ["neutral", certificates ? t.noCertificate : t.unknown];
      },
      { width: 150 },
    ),
    timeColumn(system.expires, (row) => row.certificateExpires || certificateOf(row)?.expires),
  ];
  const menu = menuColumn<Domain>(
    (row) => row.name,
    ({ name, certificateExpires }) => (
      <>
        <Menu.Item onClick={() => edit(name, !!certificateExpires)}>
          {certificateExpires ? t.replaceCertificate : t.setCertificate}
        </Menu.Item>
        {certificateExpires && <Menu.Item onClick={() => remove(name, false)}>{t.removeCertificate}</Menu.Item>}
        <Menu.Item color="red" onClick={() => remove(name, true)}>
          {t.remove}
        </Menu.Item>
      </>
    ),
  );
  const add = (
    <Button leftSection={<Plus />} onClick={() => edit()}>
      {t.add}
    </Button>
  );
  return (
    <Page title={t.domains} description={t.purpose} actions={mayChange && add}>
      {rows.items?.map(certificateOf).map((one) => one?.lastError && <FailedOrder key={one.name} certificate={one} />)}
      <DataTable
        label={t.domains}
        rows={rows}
        columns={mayChange ? [...columns, menu] : columns}
        rowKey={(row) => row.name}
        empty={<Empty icon={Globe} title={t.none} text={t.noneText} />}
      />
      {dialog}
    </Page>
  );
}

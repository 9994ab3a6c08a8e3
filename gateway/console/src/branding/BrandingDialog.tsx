import { Badge, Button, FileButton, Group, Input, Paper, Text, TextInput } from "@mantine/core";
import { useState } from "react";
import { admin, answer, type Schema } from "../api/admin";
import type { Condition, Revised } from "../api/revisions";
import { bytes } from "../language/format";
import { shell } from "../ui/Command";
import { RevisedDialog } from "../ui/RevisedDialog";
import { common } from "../ui/texts";
import { readable } from "./readable";
import { t } from "./texts";

const MAX_LOGO_BYTES = 44 * 1024;
const LOGO_TYPES = "image/png,image/jpeg,image/webp,image/svg+xml";
const PICKER = { width: 22, height: 24, padding: 0, border: 0, background: "none", cursor: "pointer" };

export function LogoImage({ logo }: { logo: string }) {
  return <img src={logo} alt={t.logo} height={26} style={{ display: "block", maxWidth: 120, objectFit: "contain" }} />;
}

async function dataUrl(file: File): Promise<string> {
  return `data:${file.type};base64,${btoa(String.fromCharCode(...new Uint8Array(await file.arrayBuffer())))}`;
}

/** Replaces the branding of a tenant, or else that of the cluster. */
export function saveBranding(tenant: string | undefined, body: Partial<Schema["Branding"]>, headers: Condition) {
  return tenant
    ? admin.PUT("/v1/tenants/{tenant}/branding", { params: { path: { tenant } }, headers, body })
    : admin.PUT("/v1/branding", { headers, body });
}

async function readBranding(tenant: string | undefined): Promise<Revised<Schema["Branding"]>> {
  const { name, accent, logo, revision } = tenant
    ? await answer(admin.GET("/v1/tenants/{tenant}/branding", { params: { path: { tenant } } }))
    : await answer(admin.GET("/v1/branding"));
  return { document: { name, accent, logo }, revision };
}

/** The data of a logo would fill the screen. */
const abridged = ({ logo, ...rest }: Schema["Branding"]) => ({
  ...rest,
  logo: logo.replace(/;base64,(.*)/, (_, data) => `, ${bytes(atob(data).length)}`),
});

export interface BrandingProps {
  tenant?: string;
  stored: Schema["Branding"];
  revision: string;
  /** The parts that apply in place of empty ones. */
  fallback: Schema["Branding"];
}

export function BrandingDialog(props: BrandingProps & { onClose: () => void }) {
  const { tenant, stored, revision, fallback, onClose } = props;
  const [name, setName] = useState(stored.name);
  const [accent, setAccent] = useState(stored.accent);
  const [logo, setLogo] = useState({ url: stored.logo, file: "" });
  const [tooLarge, setTooLarge] = useState(false);
  const valid = /^(#[0-9a-f]{6})?$/i.test(accent);
  const wanted = { name, accent, logo: logo.url };
  const color = (valid && accent) || fallback.accent;
  const choose = async (file: File | null) => {
    if (!file) return;
    setTooLarge(file.size > MAX_LOGO_BYTES);
    if (file.size <= MAX_LOGO_BYTES) setLogo({ url: await dataUrl(file), file: file.name });
  };
  return (
    <RevisedDialog
      title={t.editBranding}
      submit={common.save}
      disabled={!valid}
      onClose={onClose}
      revision={revision}
      read={() => readBranding(tenant)}
      show={abridged}
      mine={abridged(wanted)}
      onSubmit={(condition) => saveBranding(tenant, wanted, condition)}
      command={shell(
        "coffer admin branding set",
        tenant && `--tenant=${tenant}`,
        `--name=${name}`,
        `--accent=${accent}`,
        logo.url !== stored.logo && `--logo=${logo.file}`,
      )}
    >
      <TextInput
        label={t.productName}
        placeholder={fallback.name}
        maxLength={40}
        value={name}
        onChange={(event) => setName(event.target.value)}
        data-autofocus
      />
      <TextInput
        label={t.accent}
        description={t.accentHint}
        placeholder={fallback.accent}
        value={accent}
        onChange={(event) => setAccent(event.target.value.trim())}
        error={!valid && t.accentFormat}
        leftSectionPointerEvents="all"
        leftSection={
          <input
            type="color"
            aria-label={t.pickColor}
            value={color}
            onChange={(event) => setAccent(event.target.value)}
            style={PICKER}
          />
        }
      />
      <Input.Wrapper
        label={t.logo}
        labelElement="div"
        description={t.logoHint(bytes(MAX_LOGO_BYTES))}
        error={tooLarge && t.logoTooLarge}
      >
        <Group gap="xs" my={6}>
          <FileButton accept={LOGO_TYPES} onChange={choose}>
            {(props) => (
              <Button variant="default" size="xs" {...props}>
                {t.chooseFile}
              </Button>
            )}
          </FileButton>
          {logo.url && (
            <Button variant="default" size="xs" onClick={() => setLogo({ url: "", file: "" })}>
              {common.remove}
            </Button>
          )}
        </Group>
      </Input.Wrapper>
      <Paper withBorder p="sm" component="figure" m={0} aria-label={t.preview}>
        <Group gap="sm" wrap="nowrap">
          <LogoImage logo={logo.url || fallback.logo} />
          <Text fw={600} size="lg" truncate flex={1}>
            {name || fallback.name}
          </Text>
          <Badge size="lg" color={readable(color)} flex="none">
            {t.preview}
          </Badge>
        </Group>
      </Paper>
    </RevisedDialog>
  );
}

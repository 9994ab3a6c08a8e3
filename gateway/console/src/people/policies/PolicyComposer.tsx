import { Autocomplete, Group, Select } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { useQuery } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { admin, answer } from "../../api/admin";
import { s3Xml } from "../../api/s3";
import { child, children, text } from "../../api/xml";
import { useSession } from "../../session/useSession";
import { KeyInput } from "../../ui/nameInputs";
import type { FieldProps } from "../fields";
import { t } from "../texts";
import { PolicyEditor } from "./PolicyEditor";
import { fromTemplate, needsFolder, TEMPLATES, type Template } from "./templates";

/** Writes a new policy from a template. Editing the document by hand ends the use of the template. */
export function PolicyComposer({ account, value, onChange, disabled }: FieldProps & { account: string }) {
  const [template, setTemplate] = useState<Template | null>("readBucket");
  const [bucket, setBucket] = useState("");
  const [folder, setFolder] = useState("");
  const buckets = useBucketNames(account, bucket);
  useEffect(() => {
    if (template) onChange(fromTemplate(template, bucket, folder));
  }, [template, bucket, folder, onChange]);
  const edit = (document: string) => {
    setTemplate(null);
    onChange(document);
  };
  const shared = { flex: "1 1 150px", disabled };
  return (
    <>
      <Group gap="sm" align="flex-start">
        <Select
          label={t.template}
          placeholder={t.handWritten}
          allowDeselect={false}
          data={TEMPLATES.map((each) => ({ value: each, label: t.templates[each] }))}
          value={template}
          onChange={setTemplate}
          {...shared}
          flex="1 1 230px"
        />
        {template && (
          <Autocomplete label={t.bucket} required data={buckets} value={bucket} onChange={setBucket} {...shared} />
        )}
        {template && needsFolder(template) && (
          <KeyInput bucket={bucket.trim()} label={t.folder} required value={folder} onChange={setFolder} {...shared} />
        )}
      </Group>
      <PolicyEditor value={value} onChange={disabled ? undefined : edit} />
    </>
  );
}

/** Suggestions only: a person who may not list the buckets types the name. */
function useBucketNames(account: string, typed: string): string[] {
  const { may } = useSession();
  const [prefix] = useDebouncedValue(typed.trim(), 200);
  const { data } = useQuery({
    queryKey: ["bucket-names", account, prefix],
    queryFn: async () => {
      if (may("ListAccounts")) {
        const page = await answer(admin.GET("/v1/buckets", { params: { query: { account, prefix, limit: 50 } } }));
        return page.items.map((bucket) => bucket.name.replace(/^.*:/, ""));
      }
      const query = { prefix: prefix || undefined, "max-buckets": "50" };
      const list = await s3Xml({ method: "GET", action: "s3:ListAllMyBuckets", query });
      return children(child(list, "Buckets"), "Bucket").map((bucket) => text(bucket, "Name"));
    },
  });
  return [...new Set(data)];
}

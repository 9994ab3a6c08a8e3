import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { isRefusal } from "../../api/http";
import type { Condition, Revised } from "../../api/revisions";
import { s3 } from "../../api/s3";
import { toXml } from "../../api/xml";
import { shell } from "../../ui/Command";
import { Loaded } from "../../ui/Loaded";
import { RevisedDialog } from "../../ui/RevisedDialog";
import { common } from "../../ui/texts";
import { Facts } from "../../ui/values";
import { type Pair, type Place, tagsOf } from "../store/objects";
import { t } from "../texts";
import { hasRepeatedName, PairsInput } from "./PairsInput";
import { awsTarget, Part, type PartProps, Remark } from "./Part";

export function Tags({ place, open, can }: PartProps) {
  const query = useQuery({
    queryKey: ["objects", place.bucket, "tags", place.key],
    queryFn: () => tagsOf(place),
    gcTime: 0,
  });
  const { data } = query;
  return (
    <Part
      title={t.tags}
      edit={
        data &&
        can("s3:PutObjectTagging") && [
          t.editTags,
          () => open((close) => <TagsDialog place={place} before={data} onClose={close} />),
        ]
      }
    >
      {isRefusal(query.error, "AccessDenied") ? (
        <Remark>{common.withheld}</Remark>
      ) : (
        <Loaded query={query} height={20}>
          {({ document: tags }) => (tags.length ? <Facts facts={tags} /> : <Remark>{t.none}</Remark>)}
        </Loaded>
      )}
    </Part>
  );
}

function TagsDialog({ place, before, onClose }: { place: Place; before: Revised<Pair[]>; onClose: () => void }) {
  const [tags, setTags] = useState<Pair[]>(before.document.length ? before.document : [["", ""]]);
  const set = tags.map(([Key, Value]) => ({ Key, Value }));
  const body = toXml("Tagging", { TagSet: { Tag: set } });
  const save = (headers: Condition) =>
    s3({ method: "PUT", ...place, query: { tagging: "" }, headers, body, action: "s3:PutObjectTagging" });
  return (
    <RevisedDialog
      title={t.editTags}
      submit={common.save}
      disabled={hasRepeatedName(tags)}
      command={shell("aws s3api put-object-tagging", awsTarget(place), "--tagging", JSON.stringify({ TagSet: set }))}
      revision={before.revision}
      read={() => tagsOf(place)}
      show={Object.fromEntries}
      mine={Object.fromEntries(tags)}
      onSubmit={save}
      onClose={onClose}
    >
      <PairsInput pairs={tags} onChange={setTags} add={t.addTag} />
    </RevisedDialog>
  );
}

import { Button, Group, Paper, Stack } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { FolderLock, FolderOpen, SearchX } from "lucide-react";
import { useEffect, useRef } from "react";
import { Link, useSearchParams } from "react-router";
import { isRefusal } from "../api/http";
import { useBucket } from "../buckets/useBucket";
import { usePermissions } from "../session/usePermissions";
import { DataTable } from "../ui/DataTable";
import { Empty } from "../ui/Empty";
import { address, useParameter } from "../ui/useParameter";
import { Leftovers } from "../uploads/Leftovers";
import { DropArea, UploadButton } from "../uploads/UploadControls";
import { Coverage } from "./Coverage";
import { columnsOf } from "./columns";
import { Details } from "./details/Details";
import { Viewer } from "./details/Viewer";
import { asFolder } from "./names";
import { PathBar, PathForm } from "./PathBar";
import { useExplorerAt, usePast } from "./past";
import { searchTerm } from "./spellings";
import type { Entry } from "./store/listing";
import { Filters, FolderButtons, PastButtons, SelectionBar } from "./Toolbars";
import { t } from "./texts";
import { type Can, useActions } from "./useActions";
import { useListing } from "./useListing";
import { useSelection } from "./useSelection";
import "./explorer.css";

const TYPING_MILLIS = 250;

export default function Explorer() {
  const prefix = asFolder(useParameter("prefix")[0]);
  const bucket = useBucket();
  const can = usePermissions(bucket, prefix);
  return <Folder can={can} key={prefix} bucket={usePast()?.view ?? bucket} prefix={prefix} />;
}

function Folder({ bucket, prefix, can }: { bucket: string; prefix: string; can: Can }) {
  const past = usePast();
  const explorerAt = useExplorerAt();
  const [parameters] = useSearchParams();
  const [openKey, setOpenKey] = useParameter("key");
  const [large, setLarge] = useParameter("large");
  const [sort] = useParameter("sort");
  const [deleted] = useParameter("deleted");
  const [search] = useDebouncedValue(searchTerm(useParameter("search")[0]), TYPING_MILLIS);

  const withDeleted = deleted !== "" && !past;
  const listing = useListing(bucket, prefix, search, withDeleted);
  const selection = useSelection(listing.rows.items);
  const onRemoved = useLatest((entries: Entry[], removed: boolean) => {
    listing.setRemoved(entries, removed);
    if (!removed) return;
    selection.clear();
    if (!withDeleted && entries.some((entry) => entry.key === openKey)) setOpenKey("");
  });
  const actions = useActions({ bucket, prefix, withDeleted, can, onRemoved });
  const writable = !past && can("s3:PutObject");
  const place = { bucket, key: openKey };
  const folderAt = (folder: string) => explorerAt({ prefix: folder, deleted, sort });
  const addressOf = ({ key, folder }: Entry) =>
    folder ? folderAt(key) : explorerAt({ ...Object.fromEntries(parameters), key });
  const empty = search ? (
    <Empty icon={SearchX} title={t.noMatch} text={t.noMatchText}>
      {!past && (
        <Button
          component={Link}
          to={address(`/buckets/${encodeURIComponent(bucket)}/search`, { name: search, prefix, sort: "key" })}
          size="xs"
          variant="default"
        >
          {t.searchEverywhere}
        </Button>
      )}
    </Empty>
  ) : past ? (
    <Empty icon={FolderOpen} title={t.emptyThen} />
  ) : (
    <Empty icon={FolderOpen} title={prefix ? t.emptyFolder : t.emptyBucket} text={writable ? t.emptyText : undefined}>
      {writable && <UploadButton bucket={bucket} prefix={prefix} />}
    </Empty>
  );
  return (
    <>
      <Stack gap={0}>
        <div className="explorer-toolbar">
          <PathBar bucket={bucket} prefix={prefix} folderAt={folderAt} />
          {selection.entries.length > 0 ? (
            <SelectionBar selection={selection} actions={actions} />
          ) : (
            <>
              <Filters bucket={bucket} actions={actions} refresh={listing.refresh} />
              {past ? (
                <PastButtons past={past} prefix={prefix} actions={actions} />
              ) : (
                <FolderButtons bucket={bucket} prefix={prefix} actions={actions} />
              )}
            </>
          )}
        </div>
        <Group align="flex-start" wrap="nowrap">
          <Stack gap="sm" flex={1} miw={0}>
            <Coverage listing={listing} searched={search && prefix + search} />
            <Leftovers bucket={bucket} mayDiscard={can("s3:AbortMultipartUpload")} />
            <DataTable
              label={t.files}
              dense
              sorting={listing.sorting}
              rows={listing.rows}
              rowKey={(entry) => entry.key}
              isSelected={(entry) => selection.has(entry) || (!entry.folder && entry.key === openKey)}
              columns={columnsOf({ bucket, prefix, selection, actions, openKey, addressOf })}
              empty={empty}
            />
            {isRefusal(listing.rows.error, "AccessDenied") && !withDeleted && (
              <Paper withBorder>
                <Empty icon={FolderLock} title={t.mayNotList} text={t.mayNotListText}>
                  <PathForm bucket={bucket} prefix={prefix} />
                </Empty>
              </Paper>
            )}
          </Stack>
          {openKey && !large && (
            <Details
              key={openKey}
              place={place}
              onEnlarge={() => setLarge("true")}
              actions={actions}
              onClose={() => setOpenKey("")}
            />
          )}
        </Group>
      </Stack>
      {openKey && large && (
        <Viewer place={place} rows={listing.rows} onOpen={setOpenKey} onClose={() => setLarge("")} />
      )}
      {writable && <DropArea bucket={bucket} prefix={prefix} />}
      {actions.dialog}
    </>
  );
}

/** A callback for work that ends later. It sees the state of that moment, and does nothing once the folder is closed. */
function useLatest<Arguments extends unknown[]>(callback: (...given: Arguments) => void) {
  const latest = useRef<typeof callback>(undefined);
  useEffect(() => {
    latest.current = callback;
    return () => {
      latest.current = undefined;
    };
  });
  return (...given: Arguments) => latest.current?.(...given);
}

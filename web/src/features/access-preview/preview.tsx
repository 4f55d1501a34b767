import { useEffect, useState } from "react";
import { accessPreviewStrings } from "strings/accessPreview";
import { uiStrings } from "strings/ui";
import type { BodyOf, ResponseOf } from "../../core/api/route-types";
import { errorMessage } from "../../core/i18n/error-messages";
import { Permission } from "../../core/model/permissions";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { LiveRegion } from "../../ui/live-region";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";

type Path = `/guilds/${string}/permissions/preview`;
type Counts = ResponseOf<"POST", Path>;

interface AccessPreviewProps {
  guild: Id;
  change: BodyOf<"POST", Path>;
  /** Names the change, where it is one of several choices. */
  label?: string;
  /** Called once the counts of the present change are on screen. */
  onShown?(): void;
}

const debounceMs = 200;

/** Says how many members an unsaved change would give or cost which channels. Nothing is cached, since old counts would mislead. */
export function AccessPreview({ guild, change, label, onShown }: AccessPreviewProps) {
  const t = useStrings(accessPreviewStrings);
  const ui = useStrings(uiStrings);
  const body = JSON.stringify(change);
  const [last, setLast] = useState<{ body: string; counts?: Counts; error?: unknown }>();
  const result = last?.body === body ? last : undefined;
  useEffect(() => {
    if (result) return;
    let isWanted = true;
    const timer = setTimeout(() => {
      client.api.post(`/guilds/${guild}/permissions/preview`, JSON.parse(body)).then(
        (counts) => isWanted && setLast({ body, counts }),
        (error) => isWanted && setLast({ body, error }),
      );
    }, debounceMs);
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [guild, body, result]);
  const seesAll = useValue(() => Boolean(client.store.permissions({ guild }) & Permission.administrator), [guild]);
  const counts = result?.counts;
  useEffect(() => {
    if (counts) onShown?.();
  }, [counts, onShown]);
  const isMove = Boolean(change.thread ?? change.message);
  // The one row of a move repeats the totals.
  const channels = (!isMove && counts?.channels) || [];
  const ownLosses = channels.filter((one) => one.lost_by_me).length;
  return (
    <div className="access-preview">
      <LiveRegion>
        {label && `${label} `}
        {!result && t.counting}
        {counts && <Totals {...counts} isMove={isMove} />}
        {result && !counts && `${isMove ? t.notMovable : t.failed}: ${errorMessage(result.error)}`}
        {counts?.warnings?.map((warning) => (
          <span key={warning} className="danger">
            {" "}
            {t[warning]}
          </span>
        ))}
        {ownLosses > 0 && <span className="danger"> {t.ownLoss(ownLosses)}</span>}
        {counts && !seesAll && (change.role || change.deleted_role_id) && ` ${t.visibleOnly}`}
      </LiveRegion>
      {result && !counts && (
        <Button kind="quiet" onClick={() => setLast(undefined)}>
          {ui.again}
        </Button>
      )}
      {channels.length > 0 && <Channels guild={guild} channels={channels} />}
      {counts?.gained_ids && <Members guild={guild} label={t.gainers} ids={counts.gained_ids} total={counts.gained} />}
      {counts?.lost_ids && <Members guild={guild} label={t.losers} ids={counts.lost_ids} total={counts.lost} />}
    </div>
  );
}

function Totals({ gained, lost, isMove }: Pick<Counts, "gained" | "lost"> & { isMove?: boolean }) {
  const t = useStrings(accessPreviewStrings);
  return (
    [gained > 0 && t.gained(gained), lost > 0 && t.lost(lost)].filter(Boolean).join(" ") ||
    (isMove ? t.sameReaders : t.nobody)
  );
}

/** Names the first of those who gain or lose a thread. */
function Members({ guild, label, ids, total }: { guild: Id; label: string; ids: Id[]; total: number }) {
  const t = useStrings(accessPreviewStrings);
  useEffect(() => client.needMembers(guild, ids), [guild, ids]);
  const names = useValue(() => ids.map((id) => client.store.nameOf(id, guild)), [guild, ids]);
  if (total === 0) return null;
  return (
    <details>
      <summary>{label}</summary>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it */}
      <ul tabIndex={0} aria-label={label}>
        {ids.map((id, index) => (
          <li key={id}>
            <bdi>{names[index]}</bdi>
          </li>
        ))}
        {total > ids.length && <li>{t.more(total - ids.length)}</li>}
      </ul>
    </details>
  );
}

function Channels({ guild, channels }: { guild: Id; channels: Counts["channels"] }) {
  const t = useStrings(accessPreviewStrings);
  const ordered = useValue(() => client.store.channelsOf(guild), [guild]);
  const byId = new Map(channels.map((one) => [one.id, one]));
  return (
    <details>
      <summary>{t.channels(channels.length)}</summary>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it */}
      <ul tabIndex={0} aria-label={t.channels(channels.length)}>
        {ordered.map(({ id, name }) => {
          const counts = byId.get(id);
          return (
            counts && (
              <li key={id}>
                <bdi>{name}</bdi> <Totals {...counts} />
              </li>
            )
          );
        })}
      </ul>
    </details>
  );
}

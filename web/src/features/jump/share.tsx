import { useEffect, useState } from "react";
import { jumpStrings } from "strings/jump";
import { shareTargetStrings } from "strings/shareTarget";
import { getStrings } from "../../core/i18n/strings";
import { Permission } from "../../core/model/permissions";
import { type Id, isForum } from "../../core/model/types";
import { Cell } from "../../core/reactive";
import { openDirectChannel } from "../../core/relationships";
import { routePath } from "../../core/routes";
import { deleteShare, readShare, type Share } from "../../core/shares";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { Dialog } from "../../ui/dialog";
import { Field } from "../../ui/field";
import { navigate } from "../../ui/router";
import { useStrings } from "../../ui/strings";
import { toast, tryOrToast } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { mount, type Slots } from "../slots/slots";
import { TargetIcon } from "./quick-switcher";
import { findTargets, type Target } from "./targets";

/** Shared files, until their channel's composer is on screen. */
const waiting = new Cell<{ channel: Id; files: readonly File[] } | null>(null);

/** Asks where the text and files from another app should go, and puts them into that channel's draft. */
export function ShareScreen({ address, home }: Slots["screen"]) {
  const t = useStrings(shareTargetStrings);
  const common = useStrings(jumpStrings);
  const [share, setShare] = useState<Share>();
  const [typed, setTyped] = useState("");
  const [now] = useState(Date.now);
  const found = useValue(
    () => (share ? findTargets(typed.replace(/^[#@]/, ""), now, (target) => accepts(target, share)) : []),
    [typed, now, share],
  );
  useEffect(() => {
    const show = (read: Share | null) => {
      if (read?.text || read?.files.length) return setShare(read);
      toast(getStrings(shareTargetStrings).gone);
      navigate(home, true);
    };
    readShare(address).then(show, () => show(null));
  }, [address, home]);
  if (!share) return null;

  const leave = (path: string) => {
    navigate(path, true);
    deleteShare(address).catch(() => {});
  };
  const choose = (target: Target) =>
    tryOrToast(t.failed, async () => {
      const channel = target.kind === "person" ? await openDirectChannel(target.user.id) : target.key;
      const draft = client.drafts.get(channel);
      client.drafts.set(channel, { ...draft, content: [draft.content, share.text].filter(Boolean).join("\n") });
      if (share.files.length > 0) waiting.set({ channel, files: share.files });
      leave(routePath({ at: "channel", guild: client.store.channels.peek(channel)?.guild_id ?? null, channel }));
    });
  return (
    <Dialog
      title={t.title}
      className="forward"
      onClose={() => leave(home)}
      onSubmit={() => void (found[0] && choose(found[0]))}
    >
      <blockquote className="dialog-quote" dir="auto">
        {[share.text, ...share.files.map(({ name }) => name)].filter(Boolean).join(", ").slice(0, 200)}
      </blockquote>
      <Field label={t.to} placeholder={common.find} autoComplete="off" value={typed} onChange={setTyped} />
      <div className="forward-places">
        {found.map((target) => (
          <button key={target.key} type="button" onClick={() => choose(target)}>
            <TargetIcon target={target} />
            <span className="jump-name" dir="auto">
              {target.name}
            </span>
            <small dir="auto">{target.near}</small>
          </button>
        ))}
        {found.length === 0 && <p>{common.none}</p>}
      </div>
      <div className="answers">
        <Button kind="plain" onClick={() => leave(home)}>
          {common.cancel}
        </Button>
      </div>
    </Dialog>
  );
}

function accepts(target: Target, { files }: Share): boolean {
  if (target.kind !== "channel") return target.kind === "person";
  const needed = Permission.sendMessages | (files.length > 0 ? Permission.attachFiles : 0n);
  return !isForum(target.channel) && (client.store.permissions({ channel: target.key }) & needed) === needed;
}

/** Gives the files to the composer's picker, so that they meet the same checks as any others. */
function AttachShared({ field }: Slots["composer"]) {
  useEffect(() => {
    const picker = field.form?.querySelector<HTMLInputElement>("[type=file]");
    if (!picker) return;
    const chosen = new DataTransfer();
    for (const file of waiting.get()?.files ?? []) chosen.items.add(file);
    waiting.set(null);
    picker.files = chosen.files;
    picker.dispatchEvent(new Event("change", { bubbles: true }));
  }, [field]);
  return null;
}

mount("composer", AttachShared, ({ channel }) => waiting.get()?.channel === channel);

import { type KeyboardEvent, useState } from "react";
import { forumStrings } from "strings/forum";
import { postStrings } from "strings/post";
import { errorMessage } from "../../core/i18n/error-messages";
import { type Channel, isPost } from "../../core/model/types";
import { parseRoute } from "../../core/routes";
import { Dialog } from "../../ui/dialog";
import { Field, RadioGroup } from "../../ui/field";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { Answer, originalOf } from "./answer";
import { closeAsDuplicate } from "./closing";
import { stateOf } from "./filter";
import { useOriginals } from "./similar";

/** The thread or channel that a link to this server leads to. */
function linkedChannel(text: string) {
  const route = text.startsWith(`${location.origin}/`) ? parseRoute(text.slice(location.origin.length)) : undefined;
  return route?.at === "channel" ? (route.thread ?? route.channel) : undefined;
}

interface DuplicateProps {
  post: Channel;
  onClose(): void;
  /** It has been closed. */
  onDone?(): void;
}

/** Chooses the post that has asked the same, by the words of its title or by its link. */
export function DuplicateDialog({ post, onClose, onDone }: DuplicateProps) {
  const t = useStrings(postStrings);
  const { noResults, loading } = useStrings(forumStrings);
  const [text, setText] = useState(post.name ?? "");
  const [chosenId, choose] = useState("");
  const link = linkedChannel(text.trim());
  const linked = useValue(() => {
    const found = link ? originalOf(link) : null;
    return found && isPost(found) && found.id !== post.id && found.guild_id === post.guild_id ? found : undefined;
  }, [link, post]);
  const similar = useOriginals(post, link ? "" : text);
  const posts = linked ? [linked] : similar.posts;
  const chosen = posts.find(({ id }) => id === chosenId) ?? posts[0];
  const submit = async () => {
    // Enter must not choose a post that was found for the former words.
    if (!chosen || !(linked || similar.isCurrent) || !(await closeAsDuplicate(post, chosen))) return;
    onClose();
    onDone?.();
  };
  const move = (event: KeyboardEvent) => {
    const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const next = by && chosen && posts[posts.indexOf(chosen) + by];
    if (!next) return;
    event.preventDefault();
    choose(next.id);
  };
  return (
    <Dialog title={t.closeDuplicate} onSubmit={submit} onClose={onClose} submitLabel={t.close} canSubmit={!!chosen}>
      <Field label={t.findOriginal} value={text} onChange={setText} onKeyDown={move} data-autofocus />
      {chosen ? (
        <>
          <RadioGroup
            label={t.original}
            value={chosen.id}
            options={posts.map((one) => ({ value: one.id, label: one.name ?? "", hint: t[stateOf(one)] }))}
            onChange={choose}
          />
          <Answer post={chosen} />
        </>
      ) : (
        <output>{!similar.isCurrent ? loading : similar.error ? errorMessage(similar.error) : noResults}</output>
      )}
    </Dialog>
  );
}

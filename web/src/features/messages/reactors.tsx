import { messageStrings } from "strings/message";
import type { Id, Message } from "../../core/model/types";
import { Dialog } from "../../ui/dialog";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { MemberAvatar } from "../avatars/member-avatar";
import { EmojiGlyph } from "../emoji/glyph";
import { keyOf, nameOf, reactors } from "./reactions";

/** All reactions of a message, with the people they are from. */
export function Reactors({ message, guild, onClose }: { message: Message; guild: Id | undefined; onClose(): void }) {
  const t = useStrings(messageStrings);
  const all = useValue(
    () =>
      (message.reactions ?? []).flatMap((reaction) =>
        (reactors(message, reaction) ?? []).map((user) => ({ user, emoji: keyOf(reaction.emoji) })),
      ),
    [message],
  );
  return (
    <Dialog title={t.whoReacted} onClose={onClose}>
      <ul className="reactors">
        {all.map(({ user, emoji }) => (
          <li key={`${user.id} ${emoji}`}>
            <MemberAvatar guild={guild} user={user} size="little" />
            <span dir="auto">{nameOf(user.id, user.username, guild)}</span>
            <EmojiGlyph emoji={emoji} />
          </li>
        ))}
      </ul>
    </Dialog>
  );
}

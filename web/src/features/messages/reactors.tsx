import { messageWords } from "words/message";
import type { Id, Message } from "../../core/model/types";
import { Dialog } from "../../ui/dialog";
import { useWords } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { MemberFace } from "../avatars/member-avatar";
import { Glyph } from "../emoji/glyph";
import { keyOf, nameOf, reactors } from "./reactions";

/** All reactions of a message, with the people they are from. */
export function Reactors({ message, guild, onClose }: { message: Message; guild: Id | undefined; onClose(): void }) {
  const words = useWords(messageWords);
  const all = useValue(
    () =>
      (message.reactions ?? []).flatMap((reaction) =>
        (reactors(message, reaction) ?? []).map((user) => ({ user, emoji: keyOf(reaction.emoji) })),
      ),
    [message],
  );
  return (
    <Dialog title={words.whoReacted} onClose={onClose}>
      <ul className="reactors">
        {all.map(({ user, emoji }) => (
          <li key={`${user.id} ${emoji}`}>
            <MemberFace guild={guild} user={user} size="little" />
            <span dir="auto">{nameOf(user.id, user.username, guild)}</span>
            <Glyph emoji={emoji} />
          </li>
        ))}
      </ul>
    </Dialog>
  );
}

import { useState } from "react";
import { moveStrings } from "strings/move";
import { movingEntryStrings } from "strings/movingEntry";
import { errorMessage } from "../../../core/i18n/error-messages";
import type { Id } from "../../../core/model/types";
import { serverStatus } from "../../../core/server-status";
import { ErrorText } from "../../../ui/attempt";
import { Dialog } from "../../../ui/dialog";
import { useStrings } from "../../../ui/strings";
import { useValue } from "../../../ui/value";
import { ownMoves } from "./moves";
import { MoveProgress } from "./progress";
import { MoveSetup } from "./setup";

interface MoveDialogProps {
  /** The guild to move again. */
  guild: Id | undefined;
  /** Shows the guild's move also when it is over. */
  showsResult?: boolean;
  onClose(): void;
}

/** A move from Discord, from the bot's token to the result. A running move is shown in the place of a new one. */
export function MoveDialog({ guild, showsResult, onClose }: MoveDialogProps) {
  const t = useStrings(moveStrings);
  const title = useStrings(movingEntryStrings).move;
  const status = useValue(serverStatus, []);
  const moves = useValue(() => ownMoves().data, []);
  const running = moves?.find((move) => move.state === "running" && (guild ?? move.guild_id) === move.guild_id);
  const [shown, setShown] = useState(showsResult ? guild : running?.guild_id);
  const [wanted, setWanted] = useState(guild);
  const move = moves?.find(({ guild_id }) => guild_id === shown);
  const retry = () => {
    setWanted(shown);
    setShown(undefined);
  };
  if (move) return <MoveProgress move={move} onRetry={retry} onClose={onClose} />;
  if (status.data?.administrator) return <MoveSetup guild={wanted} onStarted={setShown} onClose={onClose} />;
  return (
    <Dialog title={title} onClose={onClose}>
      {status.data ? (
        <p>{t.askAdministrator}</p>
      ) : (
        <ErrorText text={status.error && `${t.failed}: ${errorMessage(status.error)}`} />
      )}
    </Dialog>
  );
}

import { pollStrings } from "strings/poll";
import { pollReasonsStrings } from "strings/pollReasons";
import { addErrorMessages } from "../../core/i18n/error-messages";
import { Permission } from "../../core/model/permissions";
import type { Id, Message } from "../../core/model/types";
import { client } from "../../core/start";
import { lazy } from "../../ui/boundary";
import { IconButton } from "../../ui/button";
import { openDialog } from "../../ui/dialog-host";
import { useStrings } from "../../ui/strings";
import { mount } from "../slots/slots";
import { trackVotes } from "./live-votes";

const NewPoll = lazy(async () => (await import("./new-poll")).NewPoll);
const PollView = lazy(async () => (await import("./poll")).PollView);
const resultType = 46;

function StartPoll({ channel }: { channel: Id }) {
  const t = useStrings(pollStrings);
  return (
    <IconButton
      icon="poll"
      label={t.start}
      onClick={() => openDialog((close) => <NewPoll channel={channel} onClose={close} />)}
    />
  );
}

function Result({ message }: { message: Message }) {
  const t = useStrings(pollStrings);
  const fact = (wanted: string) => message.embeds[0]?.fields?.find(({ name }) => name === wanted)?.value ?? "";
  const victor = fact("victor_answer_text");
  const undecided = fact("total_votes") === "0" ? t.noVotes : t.tie;
  return <span>{`${t.ended(fact("poll_question_text"))} ${victor ? t.won(victor) : undecided}`}</span>;
}

trackVotes();
addErrorMessages(pollReasonsStrings);
mount("composer-tool", StartPoll, ({ channel }) => client.store.permissions({ channel }) & Permission.sendPolls);
mount("message", PollView, ({ message }) => message.poll);
mount("notice", Result, ({ message }) => message.type === resultType);

import { pollStrings } from "strings/poll";
import { pollReasonsStrings } from "strings/pollReasons";
import { addErrorMessages } from "../../core/i18n/error-messages";
import { getStrings } from "../../core/i18n/strings";
import { Permission } from "../../core/model/permissions";
import type { Id, Message } from "../../core/model/types";
import { client } from "../../core/start";
import { lazy } from "../../ui/boundary";
import { openDialog } from "../../ui/dialog-host";
import { useStrings } from "../../ui/strings";
import { contribute, mount } from "../slots/slots";
import { trackVotes } from "./live-votes";

const NewPoll = lazy(async () => (await import("./new-poll")).NewPoll);
const PollView = lazy(async () => (await import("./poll")).PollView);
const resultType = 46;

const mayStart = ({ channel }: { channel: Id }) =>
  Boolean(client.store.permissions({ channel }) & Permission.sendPolls);
const start = (channel: Id) => openDialog((close) => <NewPoll channel={channel} onClose={close} />);

function Result({ message }: { message: Message }) {
  const t = useStrings(pollStrings);
  // The result is redacted for a reader who may not see the poll.
  if (message.embeds.length === 0) return <span>{t.ended("…")}</span>;
  const fact = (wanted: string) => message.embeds[0]?.fields?.find(({ name }) => name === wanted)?.value ?? "";
  const victor = fact("victor_answer_text");
  const undecided = fact("total_votes") === "0" ? t.noVotes : t.tie;
  return <span>{`${t.ended(fact("poll_question_text"))} ${victor ? t.won(victor) : undecided}`}</span>;
}

trackVotes();
addErrorMessages(pollReasonsStrings);
contribute("add-menu", ({ channel }) => [
  mayStart({ channel }) && { label: getStrings(pollStrings).start, icon: "poll", run: () => start(channel) },
]);
mount("message", PollView, ({ message }) => message.poll);
mount("notice", Result, ({ message }) => message.type === resultType);

import { pollWords } from "words/poll";
import { pollReasonsWords } from "words/pollReasons";
import { explain } from "../../core/i18n/error-messages";
import { Permission } from "../../core/model/permissions";
import type { Id, Message } from "../../core/model/types";
import { client } from "../../core/start";
import { lazily } from "../../ui/boundary";
import { Tool } from "../../ui/button";
import { open } from "../../ui/dialog-host";
import { useWords } from "../../ui/strings";
import { mount } from "../slots/slots";
import { followVotes } from "./live-votes";

const NewPoll = lazily(async () => (await import("./new-poll")).NewPoll);
const PollView = lazily(async () => (await import("./poll")).PollView);
const resultType = 46;

function StartPoll({ channel }: { channel: Id }) {
  const words = useWords(pollWords);
  return (
    <Tool
      icon="poll"
      label={words.start}
      onClick={() => open((close) => <NewPoll channel={channel} onClose={close} />)}
    />
  );
}

function Result({ message }: { message: Message }) {
  const words = useWords(pollWords);
  const fact = (wanted: string) => message.embeds[0]?.fields?.find(({ name }) => name === wanted)?.value ?? "";
  const victor = fact("victor_answer_text");
  const undecided = fact("total_votes") === "0" ? words.noVotes : words.tie;
  return <span>{`${words.ended(fact("poll_question_text"))} ${victor ? words.won(victor) : undecided}`}</span>;
}

followVotes();
explain(pollReasonsWords);
mount("composer-tool", StartPoll, ({ channel }) => client.store.permissions({ channel }) & Permission.sendPolls);
mount("message", PollView, ({ message }) => message.poll);
mount("notice", Result, ({ message }) => message.type === resultType);

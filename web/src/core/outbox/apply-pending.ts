import { withReaction } from "../history/block";
import type { Message } from "../model/types";
import type { Job } from "./queue";

/** Returns the messages as they will be once these jobs are done. Failed jobs are ignored. */
export function applyPending(messages: readonly Message[], jobs: readonly Job[]): readonly Message[] {
  const open = jobs.filter((job) => job.deed !== "send" && !job.refusal);
  if (open.length === 0) return messages;
  return messages.flatMap((message) => open.reduce<Message | undefined>(applyJob, message) ?? []);
}

function applyJob(message: Message | undefined, job: Job): Message | undefined {
  if (!message || job.deed === "send" || job.message !== message.id) return message;
  switch (job.deed) {
    case "edit":
      return { ...message, content: job.content, edited_timestamp: new Date(job.writtenAt).toISOString() };
    case "remove":
      return undefined;
    case "react":
      return withReaction(message, job.emoji, true, job.add);
  }
}

import { commandWords } from "words/command";
import { ApiError } from "../../core/api/api";
import { hear } from "../../core/event-bus";
import { reason } from "../../core/i18n/error-messages";
import { words } from "../../core/i18n/strings";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";
import { locale } from "./entries";
import type { Index, Modal, NamedValue, Target } from "./types";

/** Milliseconds. The server gives up sooner, but its event may be lost. */
const patience = 20_000;

export interface Use {
  type: number;
  data: object;
  message_id?: Id;
}

export interface Outcome {
  /** A sentence about the failure. */
  problem?: string;
  modal?: Modal;
  choices?: NamedValue[];
}

/** The commands that the person may use in a channel. Read it inside `useValue`. */
export function commandsIn(channel: Id) {
  return client.queries.answer(`commands/${channel}`, (signal) =>
    client.api.get<Index>(`/channels/${channel}/application-command-index`, {}, signal),
  );
}

export function refreshCommands(): void {
  client.queries.invalidate("commands/");
}

/** Sends an interaction and waits for the bot's first answer. It never rejects. Other tabs ignore the answer, which has this tab's nonce. */
export async function interact(target: Target, use: Use, files: readonly File[] = []): Promise<Outcome> {
  const nonce = String(crypto.getRandomValues(new BigUint64Array(1))[0]);
  const body = { ...use, application_id: target.application, channel_id: target.channel, nonce, locale: locale() };
  const form = new FormData();
  form.set("payload_json", JSON.stringify(body));
  for (const [index, file] of files.entries()) form.set(`files[${index}]`, file);

  const say = words(commandWords);
  let settle: (outcome: Outcome) => void = () => {};
  const answered = new Promise<Outcome>((resolve) => {
    settle = resolve;
  });
  const own =
    <T>(read: (d: T) => Outcome) =>
    (d: T & { nonce: string }) =>
      d.nonce === nonce && settle(read(d));
  const stop = hear({
    INTERACTION_SUCCESS: own(() => ({})),
    INTERACTION_FAILURE: own(() => ({ problem: say.silent })),
    INTERACTION_MODAL_CREATE: own((modal: Modal) => ({ modal })),
    APPLICATION_COMMAND_AUTOCOMPLETE_RESPONSE: own(({ choices }: { choices: NamedValue[] }) => ({ choices })),
  });
  try {
    await client.api.post("/interactions", files.length > 0 ? form : body);
    const timer = setTimeout(() => settle({ problem: say.silent }), patience);
    return await answered.finally(() => clearTimeout(timer));
  } catch (error) {
    // The command, or the right to use it, may have changed.
    if (error instanceof ApiError && [400, 403, 404].includes(error.status)) refreshCommands();
    return { problem: `${say.failed}: ${reason(error)}` };
  } finally {
    stop();
  }
}

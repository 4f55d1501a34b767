import { lazily } from "../../ui/boundary";
import { open } from "../../ui/dialog-host";
import { toast } from "../../ui/toast";
import { interact, type Use } from "./interact";
import type { Target } from "./types";

const BotModal = lazily(() => import("./modal").then((view) => view.BotModal));

/** Sends an interaction, and opens the modal if the bot answers with one. Returns the reason of a failure. */
export async function perform(target: Target, use: Use, files?: readonly File[]): Promise<string | undefined> {
  const { problem, modal } = await interact(target, use, files);
  if (modal) open((close) => <BotModal modal={modal} target={target} onClose={close} />);
  return problem;
}

/** The same where there is no form to show a failure in. Returns whether it worked. */
export async function performOrSay(target: Target, use: Use): Promise<boolean> {
  const problem = await perform(target, use);
  if (problem) toast(problem);
  return !problem;
}

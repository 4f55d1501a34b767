import { lazy } from "../../ui/boundary";
import { openDialog } from "../../ui/dialog-host";
import { toast } from "../../ui/toast";
import { type Interaction, interact } from "./interact";
import type { Target } from "./types";

const BotModal = lazy(() => import("./modal").then((view) => view.BotModal));

/** Sends an interaction, and opens the modal if the bot answers with one. Returns the reason of a failure. */
export async function perform(
  target: Target,
  interaction: Interaction,
  files?: readonly File[],
): Promise<string | undefined> {
  const { problem, modal } = await interact(target, interaction, files);
  if (modal) openDialog((close) => <BotModal modal={modal} target={target} onClose={close} />);
  return problem;
}

/** Like `perform`, but shows a failure in a toast. Returns whether it succeeded. */
export async function performOrToast(target: Target, interaction: Interaction): Promise<boolean> {
  const problem = await perform(target, interaction);
  if (problem) toast(problem);
  return !problem;
}

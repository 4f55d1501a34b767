import { useState } from "react";
import { importReviewStrings } from "strings/importReview";
import type { Id } from "../../../core/model/types";
import { showOverlay } from "../../../core/overlays";
import { Button } from "../../../ui/button";
import { useStrings } from "../../../ui/strings";
import { tryOrToast } from "../../../ui/toast";
import { useValue } from "../../../ui/value";
import { changeImport, importOf } from "../imported";
import { MemberLink } from "../parts";
import { ChannelsStep } from "./channels-step";
import { RolesStep } from "./roles-step";
import { Step } from "./step";

/** After an import without permissions: gives roles their rights, opens the channels, and invites people. */
export function Review({ guild, onClose }: { guild: Id; onClose(): void }) {
  const t = useStrings(importReviewStrings);
  const state = useValue(() => importOf(guild), [guild]);
  const [index, setIndex] = useState(0);
  if (!state) return null;
  const { blank_role_ids: roles, closed_channel_ids: channels } = state;
  const steps = [roles.length > 0 && "roles", channels.length > 0 && "channels", "invite"].filter(Boolean);
  const place = {
    number: Math.min(index + 1, steps.length),
    total: steps.length,
    onBack: index > 0 ? () => setIndex(index - 1) : undefined,
    onNext: () => setIndex(index + 1),
    onClose,
  };
  if (steps[index] === "roles") return <RolesStep {...place} guild={guild} blank={roles} />;
  if (steps[index] === "channels") return <ChannelsStep {...place} guild={guild} closed={channels} />;
  const finish = () => tryOrToast(t.notSaved, () => changeImport(guild, { reviewed: true }).then(onClose));
  return (
    <Step {...place} title={t.inviteTitle} onNext={finish}>
      <p>{t.inviteText}</p>
      {state.sign_in_url && <MemberLink guild={guild} />}
      <Button kind="plain" icon="personAdd" data-autofocus onClick={() => showOverlay({ type: "invite", guild })}>
        {t.invite}
      </Button>
    </Step>
  );
}

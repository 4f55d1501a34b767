import { useEffect } from "react";
import { newMemberStrings } from "strings/newMember";
import { newMemberMenuStrings } from "strings/newMemberMenu";
import type { Id } from "../../core/model/types";
import { Button } from "../../ui/button";
import { Dialog } from "../../ui/dialog";
import { openDialog } from "../../ui/dialog-host";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import type { Slots } from "../slots/slots";
import { Loaded } from "./parts";
import { useScreening } from "./queries";
import { RuleList, ScreeningForm } from "./screening-form";
import { ownMember } from "./steps";

export function openRules(guild: Id): void {
  openDialog((close) => <RulesDialog guild={guild} onClose={close} />);
}

/** Stands in the composer's place while the member is pending. */
export function RulesBar({ guild }: Slots["read-only"]) {
  const t = useStrings(newMemberStrings);
  return (
    <div className="barred screening-bar">
      <p>{t.pending}</p>
      <Button onClick={() => guild && openRules(guild)}>{t.complete}</Button>
    </div>
  );
}

export function RulesDialog({ guild, onClose }: { guild: Id; onClose(): void }) {
  const t = useStrings(newMemberStrings);
  const query = useScreening(guild);
  const isPending = useValue(() => ownMember(guild)?.pending, [guild]);
  useEffect(() => {
    if (!isPending) onClose();
  }, [isPending, onClose]);
  return (
    <Dialog title={t.beforeTalking} onClose={onClose}>
      <Loaded query={query}>
        {(form) => (
          <ScreeningForm
            guild={guild}
            form={{ ...form, form_fields: form.form_fields.filter(({ field_type }) => field_type === "TERMS") }}
            onSent={onClose}
          />
        )}
      </Loaded>
    </Dialog>
  );
}

/** The rules, to read again after they were accepted. */
export function AcceptedRules({ guild, onClose }: { guild: Id; onClose(): void }) {
  const t = useStrings(newMemberMenuStrings);
  const query = useScreening(guild);
  return (
    <Dialog title={t.rules} onClose={onClose}>
      <Loaded query={query}>
        {({ form_fields }) => {
          const rules = form_fields.find(({ field_type }) => field_type === "TERMS")?.values;
          return rules ? <RuleList rules={rules} /> : <p>{t.noRules}</p>;
        }}
      </Loaded>
    </Dialog>
  );
}

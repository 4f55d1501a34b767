import { useState } from "react";
import { channelWords } from "words/channel";
import { reason } from "../../core/i18n/error-messages";
import { Permission } from "../../core/model/permissions";
import { type Channel, ChannelType, type Id } from "../../core/model/types";
import { channelAddress } from "../../core/routes";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { Dialog } from "../../ui/dialog";
import { Choices, Field, Switch } from "../../ui/field";
import { go } from "../../ui/router";
import { useWords } from "../../ui/strings";

type Kind = "text" | "voice" | "stage";

interface NewChannelProps {
  guild: Id;
  parent?: Id;
  kind?: "category";
  onClose(): void;
}

export function NewChannel({ guild, parent, kind, onClose }: NewChannelProps) {
  const words = useWords(channelWords);
  const [name, setName] = useState("");
  const [type, setType] = useState<Kind>("text");
  const [isPrivate, setPrivate] = useState(false);
  const [error, setError] = useState<string>();
  const [busy, setBusy] = useState(false);
  const isCategory = kind === "category";
  const make = async () => {
    if (busy) return;
    if (!name.trim()) {
      setError(words.nameMissing);
      return;
    }
    setBusy(true);
    const me = client.store.me.get();
    const view = String(Permission.viewChannel);
    const hidden = [
      { id: guild, type: 0, allow: "0", deny: view },
      ...(me ? [{ id: me.id, type: 1, allow: view, deny: "0" }] : []),
    ];
    try {
      const channel = await client.api.post<Channel>(`/guilds/${guild}/channels`, {
        name: name.trim(),
        type: isCategory ? ChannelType.category : ChannelType[type],
        ...(parent ? { parent_id: parent } : {}),
        ...(isPrivate ? { permission_overwrites: hidden } : {}),
      });
      client.foresee("CHANNEL_CREATE", { ...channel, guild_id: guild });
      onClose();
      if (!isCategory) go(channelAddress({ id: channel.id, guild_id: guild }));
    } catch (problem) {
      setError(`${words.notMade}: ${reason(problem)}`);
      setBusy(false);
    }
  };
  return (
    <Dialog title={isCategory ? words.newCategory : words.newChannel} onClose={onClose} onSubmit={make}>
      <Field
        label={words.name}
        error={error}
        value={name}
        onChange={setName}
        maxLength={100}
        autoComplete="off"
        dir="auto"
        data-autofocus
      />
      {!isCategory && (
        <Choices<Kind>
          label={words.kind}
          value={type}
          onChange={setType}
          options={[
            { value: "text", label: words.text, hint: words.textHint },
            { value: "voice", label: words.voiceKind, hint: words.voiceHint },
            { value: "stage", label: words.stage, hint: words.stageHint },
          ]}
        />
      )}
      <div className="options">
        <Switch label={words.private} hint={words.privateHint} checked={isPrivate} onChange={setPrivate} />
      </div>
      <div className="answers">
        <Button submit busy={busy}>
          {isCategory ? words.makeCategory : words.make}
        </Button>
      </div>
    </Dialog>
  );
}

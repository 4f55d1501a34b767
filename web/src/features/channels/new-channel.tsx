import { useState } from "react";
import { channelStrings } from "strings/channel";
import { errorMessage } from "../../core/i18n/error-messages";
import { Permission } from "../../core/model/permissions";
import { ChannelType, type Id } from "../../core/model/types";
import { channelPath } from "../../core/routes";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { Dialog } from "../../ui/dialog";
import { Field, RadioGroup, Switch } from "../../ui/field";
import { navigate } from "../../ui/router";
import { useStrings } from "../../ui/strings";

type Kind = "text" | "voice" | "forum" | "news" | "stage";

interface NewChannelProps {
  guild: Id;
  parent?: Id;
  kind?: "category";
  onClose(): void;
}

export function NewChannel({ guild, parent, kind, onClose }: NewChannelProps) {
  const t = useStrings(channelStrings);
  const [name, setName] = useState("");
  const [type, setType] = useState<Kind>("text");
  const [isPrivate, setPrivate] = useState(false);
  const [error, setError] = useState<string>();
  const [busy, setBusy] = useState(false);
  const isCategory = kind === "category";
  const make = async () => {
    if (busy) return;
    if (!name.trim()) {
      setError(t.nameMissing);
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
      const channel = await client.api.post(`/guilds/${guild}/channels`, {
        name: name.trim(),
        type: isCategory ? ChannelType.category : ChannelType[type],
        ...(parent ? { parent_id: parent } : {}),
        ...(isPrivate ? { permission_overwrites: hidden } : {}),
      });
      client.applyOptimistic("CHANNEL_CREATE", { ...channel, guild_id: guild });
      onClose();
      if (!isCategory) navigate(channelPath({ id: channel.id, guild_id: guild }));
    } catch (problem) {
      setError(`${t.notMade}: ${errorMessage(problem)}`);
      setBusy(false);
    }
  };
  return (
    <Dialog title={isCategory ? t.newCategory : t.newChannel} onClose={onClose} onSubmit={make}>
      <Field
        label={t.name}
        error={error}
        value={name}
        onChange={setName}
        maxLength={100}
        autoComplete="off"
        dir="auto"
        data-autofocus
      />
      {!isCategory && (
        <RadioGroup<Kind>
          label={t.kind}
          value={type}
          onChange={setType}
          options={[
            { value: "text", label: t.text, hint: t.textHint },
            { value: "voice", label: t.voiceKind, hint: t.voiceHint },
            { value: "forum", label: t.forum, hint: t.forumHint },
            { value: "news", label: t.news, hint: t.newsHint },
            { value: "stage", label: t.stage, hint: t.stageHint },
          ]}
        />
      )}
      <div className="options">
        <Switch label={t.private} hint={t.privateHint} checked={isPrivate} onChange={setPrivate} />
      </div>
      <div className="answers">
        <Button submit busy={busy}>
          {isCategory ? t.makeCategory : t.make}
        </Button>
      </div>
    </Dialog>
  );
}

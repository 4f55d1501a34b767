import { useState } from "react";
import { Permission } from "../../core/model/permissions";
import { type Channel, ChannelType, type Guild } from "../../core/model/types";
import { addressOf } from "../../core/places";
import { client } from "../../core/start";
import { go } from "../../ui/address";
import { AskButton } from "../../ui/ask-button";
import { Unsaved, useEdit } from "../../ui/edit";
import { Field, Select, Switch, TextField } from "../../ui/field";
import { Link } from "../../ui/link";
import { attempt } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { useWords } from "../../ui/words";
import { closed, isPrivate } from "./access";
import { AccessList } from "./access-list";
import { save } from "./saving";
import { guildSettingsWords } from "./words";

/** A channel's name, what it is for, and who may do what in it. */
export function ChannelForm({ guild, channel }: { guild: Guild; channel: Channel }) {
  const words = useWords(guildSettingsWords);
  const [error, setError] = useState<string>();
  const me = useValue(() => client.store.me.get()?.id ?? "", []);
  const mayAccess = useValue(
    () => Boolean(client.store.permissions({ channel: channel.id }) & Permission.manageRoles),
    [channel.id],
  );
  const categories = useValue(
    () => client.store.channelsOf(guild.id).filter(({ type }) => type === ChannelType.category),
    [guild.id],
  );
  const edit = useEdit(`channel ${channel.id}`, {
    name: channel.name ?? "",
    topic: channel.topic ?? "",
    parent_id: channel.parent_id ?? "",
    rate_limit_per_user: channel.rate_limit_per_user ?? 0,
    nsfw: channel.nsfw ?? false,
    permission_overwrites: channel.permission_overwrites ?? [],
  });
  const { value } = edit;
  const isCategory = channel.type === ChannelType.category;
  const isText = channel.type === ChannelType.text || channel.type === ChannelType.news;
  const list = addressOf({ at: "guild-settings", guild: guild.id, page: "channels" });
  const access = value.permission_overwrites;
  const submit = async () => {
    if (!value.name.trim()) {
      setError(words.nameMissing);
      return false;
    }
    setError(undefined);
    const { changes } = edit;
    const body = {
      ...changes,
      ...("topic" in changes && { topic: changes.topic?.trim() || null }),
      ...("parent_id" in changes && { parent_id: changes.parent_id || null }),
    };
    return save(words.notSaved, `/channels/${channel.id}`, channel, body, (next) => [
      "CHANNEL_UPDATE",
      { ...next, guild_id: guild.id },
    ]);
  };
  const remove = () =>
    attempt(words.notDeleted, async () => {
      await client.api.delete(`/channels/${channel.id}`);
      client.foresee("CHANNEL_DELETE", channel);
      go(list);
    });
  const slow = String(value.rate_limit_per_user);
  return (
    <div className="sheet">
      <p>
        <Link to={list}>{words.allChannels}</Link>
      </p>
      <Field
        label={words.name}
        error={error}
        value={value.name}
        onChange={(name) => edit.change({ name })}
        maxLength={100}
        autoComplete="off"
        dir="auto"
      />
      {isText && (
        <TextField
          label={words.topic}
          hint={words.topicHint}
          value={value.topic}
          onChange={(topic) => edit.change({ topic })}
          maxLength={1024}
          dir="auto"
        />
      )}
      {!isCategory && (
        <div className="short">
          <Select
            label={words.category}
            value={value.parent_id}
            onChange={(parent_id) => edit.change({ parent_id })}
            options={[
              { value: "", label: words.noCategory },
              ...categories.map(({ id, name }) => ({ value: id, label: name ?? "" })),
            ]}
          />
        </div>
      )}
      {isText && (
        <div className="short">
          <Select
            label={words.slow}
            hint={words.slowHint}
            value={slow}
            onChange={(seconds) => edit.change({ rate_limit_per_user: Number(seconds) })}
            options={[
              ...Object.entries(words.slows).map(([seconds, label]) => ({ value: seconds, label })),
              ...(slow in words.slows ? [] : [{ value: slow, label: `${slow} s` }]),
            ]}
          />
        </div>
      )}
      <div className="options">
        {!isCategory && (
          <Switch
            label={words.adult}
            hint={words.adultHint}
            checked={value.nsfw}
            onChange={(nsfw) => edit.change({ nsfw })}
          />
        )}
        <Switch
          label={words.private}
          hint={words.privateHint}
          checked={isPrivate(access, guild.id)}
          disabled={!mayAccess}
          onChange={(isClosed) => edit.change({ permission_overwrites: closed(access, guild.id, me, isClosed) })}
        />
      </div>
      <AccessList
        guild={guild}
        list={access}
        disabled={!mayAccess}
        onChange={(permission_overwrites) => edit.change({ permission_overwrites })}
      />
      <div className="start-line">
        <AskButton
          icon="delete"
          label={words.deleteChannel}
          title={words.deleteChannelTitle(channel.name ?? "")}
          hard
          onAnswer={remove}
        >
          <p>{words.deleteChannelText}</p>
        </AskButton>
      </div>
      <Unsaved edit={edit} onSave={submit} />
    </div>
  );
}

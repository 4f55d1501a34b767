import { useState } from "react";
import { guildSettingsWords } from "words/guildSettings";
import { ChannelType, type Guild } from "../../core/model/types";
import { client } from "../../core/start";
import { Crest } from "../../ui/avatar";
import { Field, Select, TextField } from "../../ui/field";
import { Unsaved, useEdit } from "../../ui/form-edits";
import { PictureField } from "../../ui/picture-field";
import { useWords } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { saveGuild } from "./saving";

/** The community's name, pictures and greeting. */
export function OverviewPage({ guild }: { guild: Guild }) {
  const words = useWords(guildSettingsWords);
  const [error, setError] = useState<string>();
  const channels = useValue(
    () => client.store.channelsOf(guild.id).filter(({ type }) => type === ChannelType.text),
    [guild.id],
  );
  const edit = useEdit(`guild ${guild.id}`, {
    name: guild.name,
    description: guild.description ?? "",
    icon: guild.icon,
    banner: guild.banner,
    system_channel_id: guild.system_channel_id ?? "",
  });
  const { value } = edit;
  const submit = async () => {
    if ([...value.name.trim()].length < 2) {
      setError(words.nameMissing);
      return false;
    }
    setError(undefined);
    const { changes } = edit;
    const body = {
      ...changes,
      ...("description" in changes && { description: changes.description?.trim() || null }),
      ...("system_channel_id" in changes && { system_channel_id: changes.system_channel_id || null }),
    };
    return saveGuild(words.notSaved, guild, body);
  };
  return (
    <div className="sheet">
      <Field
        label={words.name}
        error={error}
        value={value.name}
        onChange={(name) => edit.change({ name })}
        maxLength={100}
        autoComplete="off"
        dir="auto"
      />
      <PictureField
        label={words.icon}
        hint={words.iconHint}
        width={512}
        height={512}
        hasPicture={Boolean(value.icon)}
        onChange={(icon) => edit.change({ icon })}
      >
        {value.icon?.startsWith("data:") ? (
          <span className="crest big">
            <img src={value.icon} alt="" />
          </span>
        ) : (
          <Crest guild={{ ...guild, icon: value.icon }} size="big" />
        )}
      </PictureField>
      <PictureField
        label={words.banner}
        width={1500}
        height={500}
        hasPicture={Boolean(value.banner)}
        onChange={(banner) => edit.change({ banner })}
      >
        {value.banner && (
          <img
            className="banner-picture"
            src={value.banner.startsWith("data:") ? value.banner : `/banners/${guild.id}/${value.banner}.webp?size=512`}
            alt=""
          />
        )}
      </PictureField>
      <TextField
        label={words.description}
        hint={words.descriptionHint}
        value={value.description}
        onChange={(description) => edit.change({ description })}
        maxLength={300}
        dir="auto"
      />
      <Select
        label={words.systemChannel}
        hint={words.systemChannelHint}
        value={value.system_channel_id}
        onChange={(system_channel_id) => edit.change({ system_channel_id })}
        options={[
          { value: "", label: words.noChannel },
          ...channels.map(({ id, name }) => ({ value: id, label: `#${name}` })),
        ]}
      />
      <Unsaved edit={edit} onSave={submit} />
    </div>
  );
}

import { settingsWords } from "words/settings";
import { foreseen } from "../../core/actions";
import { reason } from "../../core/i18n/error-messages";
import type { OwnUser } from "../../core/model/types";
import { show } from "../../core/overlays";
import { addressOf } from "../../core/routes";
import { client } from "../../core/start";
import { Face } from "../../ui/avatar";
import { Button } from "../../ui/button";
import { Field, TextField } from "../../ui/field";
import { Unsaved, useEdit } from "../../ui/form-edits";
import { Link } from "../../ui/link";
import { PictureField } from "../../ui/picture-field";
import { useWords } from "../../ui/strings";
import { toast } from "../../ui/toast";
import { useValue } from "../../ui/value";

const longest = 190;

/** One's name, pictures and a few words about oneself. */
export function ProfilePage() {
  const words = useWords(settingsWords);
  const me = useValue(() => client.store.me.get(), []);
  const says = useValue(() => client.store.settings.get().custom_status, []);
  const edit = useEdit("profile", {
    global_name: me?.global_name ?? "",
    bio: me?.bio ?? "",
    avatar: me?.avatar ?? null,
    banner: me?.banner ?? null,
  });
  if (!me) return null;
  const { value } = edit;
  const save = async () => {
    try {
      const { global_name: name, ...others } = edit.changes;
      const body = { ...others, ...(name === undefined ? {} : { global_name: name.trim() || null }) };
      // A new picture has no address before the server has it.
      const shown = { ...me, ...body, avatar: me.avatar, banner: me.banner };
      await foreseen([["USER_UPDATE", shown]], [["USER_UPDATE", me]], async () =>
        client.foresee("USER_UPDATE", { ...me, ...(await client.api.patch<OwnUser>("/users/@me", body)) }),
      );
      return true;
    } catch (error) {
      toast(`${words.notSaved}: ${reason(error)}`);
      return false;
    }
  };
  return (
    <div className="sheet">
      <PictureField
        label={words.avatar}
        hint={words.avatarHint}
        width={512}
        height={512}
        isRound
        hasPicture={Boolean(value.avatar)}
        onChange={(avatar) => edit.change({ avatar })}
      >
        {isNew(value.avatar) ? (
          <span className="face big">
            <img src={value.avatar} alt="" />
          </span>
        ) : (
          <Face user={{ ...me, avatar: value.avatar }} size="big" />
        )}
      </PictureField>
      <PictureField
        label={words.banner}
        hint={words.bannerHint}
        width={1500}
        height={500}
        hasPicture={Boolean(value.banner)}
        onChange={(banner) => edit.change({ banner })}
      >
        {value.banner && (
          <img
            className="banner-picture"
            src={isNew(value.banner) ? value.banner : `/banners/${me.id}/${value.banner}.webp?size=512`}
            alt=""
          />
        )}
      </PictureField>
      <Field
        label={words.shownName}
        hint={words.shownNameHint}
        value={value.global_name}
        placeholder={me.username}
        onChange={(global_name) => edit.change({ global_name })}
        maxLength={32}
        autoComplete="nickname"
        dir="auto"
      />
      <TextField
        label={words.bio}
        hint={words.bioHint(longest - [...value.bio].length)}
        value={value.bio}
        onChange={(bio) => edit.change({ bio: [...bio].slice(0, longest).join("") })}
        dir="auto"
      />
      <section>
        <h2>{words.status}</h2>
        <div className="start-line">
          {says && <span dir="auto">{[says.emoji_name, says.text].filter(Boolean).join(" ")}</span>}
          <Button kind="plain" icon="emoji" onClick={() => show({ what: "status" })}>
            {words.setStatus}
          </Button>
        </div>
      </section>
      <p>
        <Link to={addressOf({ at: "person", user: me.id })}>{words.look}</Link>
      </p>
      <Unsaved edit={edit} onSave={save} />
    </div>
  );
}

/** Whether a picture was chosen here and has no place on the server yet. */
function isNew(picture: string | null): picture is string {
  return picture?.startsWith("data:") ?? false;
}

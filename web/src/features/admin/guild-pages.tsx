import { useState } from "react";
import { adminWords } from "words/admin";
import type { WordsOf } from "../../core/i18n/strings";
import { client } from "../../core/start";
import { AskButton } from "../../ui/confirm-button";
import { Field } from "../../ui/field";
import { Link } from "../../ui/link";
import { go } from "../../ui/router";
import { useWords } from "../../ui/strings";
import { sizeText } from "../files/size";
import { Facts, Loaded, Paged, Prompt, Row, when } from "./parts";
import { change, useSettled } from "./requests";

interface Guild {
  id: string;
  name: string;
  owner_name: string;
  member_count: number;
  file_bytes: number;
}

function factsOf(guild: Guild, words: WordsOf<typeof adminWords>): string[] {
  return [
    `${words.owner}: ${guild.owner_name}`,
    `${words.members}: ${guild.member_count}`,
    `${words.files}: ${sizeText(guild.file_bytes)}`,
  ];
}

/** All guilds of the server. */
export function GuildsPage() {
  const words = useWords(adminWords);
  const [text, setText] = useState("");
  const query = useSettled(text.trim());
  return (
    <div className="sheet">
      <Field type="search" label={words.findGuild} value={text} onChange={setText} />
      <Paged<Guild> path="/admin/guilds" query={{ query }}>
        {(guild) => (
          <Row
            key={guild.id}
            title={<Link to={`/admin/guilds/${guild.id}`}>{guild.name}</Link>}
            facts={factsOf(guild, words)}
          />
        )}
      </Paged>
    </div>
  );
}

/** One guild with its members. */
export function GuildPage({ id }: { id: string }) {
  const words = useWords(adminWords);
  const path = `/admin/guilds/${id}`;
  return (
    <Loaded<Guild> path={path}>
      {(guild) => (
        <div className="sheet">
          <section>
            <h2 dir="auto">{guild.name}</h2>
            <Facts of={factsOf(guild, words)} />
            <div className="start-line">
              <Prompt
                label={words.transfer}
                subject={guild.name}
                field={words.username}
                hint={words.transferHint}
                onAnswer={(owner) => client.api.patch(path, { owner })}
              />
              <Link className="button plain" to={`/admin/messages/${id}`}>
                {words.oldMessages}
              </Link>
              <AskButton
                hard
                icon="delete"
                label={words.delete}
                title={`${words.delete}: ${guild.name}`}
                onAnswer={() => change(() => client.api.delete(path).then(() => go("/admin/guilds")))}
              >
                <p>{words.deleteGuildHint(sizeText(guild.file_bytes))}</p>
              </AskButton>
            </div>
          </section>
          <section>
            <h2>{words.members}</h2>
            <Paged<{ id: string; username: string; bot: boolean; joined_at: string }> path={`${path}/members`}>
              {(member) => (
                <Row
                  key={member.id}
                  title={<Link to={`/admin/users/${member.id}`}>{member.username}</Link>}
                  facts={[member.bot && words.bot, words.since(when(member.joined_at))]}
                />
              )}
            </Paged>
          </section>
        </div>
      )}
    </Loaded>
  );
}

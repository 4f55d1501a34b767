import { useState } from "react";
import { adminWords } from "words/admin";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { AskButton } from "../../ui/confirm-button";
import { Ask } from "../../ui/dialog";
import { open } from "../../ui/dialog-host";
import { Switch } from "../../ui/field";
import { Link } from "../../ui/link";
import { go } from "../../ui/router";
import { useWords } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { sizeText } from "../files/size";
import { drawPassword, factsOf } from "./account";
import { Facts, List, Loaded, Prompt, QuotaRow, Row, when } from "./parts";
import { type Profile, ProfileDialog } from "./profile-dialog";
import { change } from "./requests";
import type { Notice } from "./server-status";

interface Details extends Profile {
  notices?: Notice[];
  online: boolean;
  file_bytes: number;
  quota_bytes: number | null;
  logins: { id: string; address: string | null; client_info: string; last_used_at: string; ended_at: string | null }[];
  guilds: { id: string; name: string; owner: boolean }[];
  bots: { id: string; name: string }[];
}

/** One account, and all that an administrator can do with it. */
export function AccountPage({ id }: { id: string }) {
  const words = useWords(adminWords);
  const isOwn = useValue(() => client.store.me.get()?.id === id, [id]);
  const path = `/admin/users/${id}`;
  return (
    <Loaded<Details> path={path}>
      {(account) => (
        <div className="sheet">
          <section>
            <h2 dir="auto">{account.username}</h2>
            <Facts of={[account.online && words.online, ...factsOf(account), words.since(when(account.created_at))]} />
            {!isOwn && <Actions account={account} path={path} />}
          </section>
          {!account.bot && (
            <div className="options">
              <Switch
                label={words.administrator}
                hint={words.administratorHint}
                checked={account.administrator}
                disabled={isOwn}
                onChange={(administrator) => change(() => client.api.patch(path, { administrator }))}
              />
            </div>
          )}
          <ul className="options">
            <Row title={<Link to={`/admin/files/${id}`}>{words.files}</Link>} facts={[sizeText(account.file_bytes)]} />
            <QuotaRow
              title={words.quota}
              bytes={account.quota_bytes}
              otherwise={words.usual}
              onSave={(body) => client.api.patch(path, body)}
            />
          </ul>
          {account.notices?.[0] && (
            <section>
              <h2>{words.notices}</h2>
              <List>
                {account.notices.map((notice) => (
                  <Row key={notice.id} title={notice.text} facts={[when(notice.created_at)]} />
                ))}
              </List>
            </section>
          )}
          <section>
            <h2>{words.logins}</h2>
            <List>
              {account.logins.map((login) => (
                <Row
                  key={login.id}
                  title={login.address}
                  facts={[login.ended_at && words.ended, when(login.last_used_at), login.client_info]}
                />
              ))}
            </List>
          </section>
          <section>
            <h2>{words.guilds}</h2>
            <List>
              {account.guilds.map((guild) => (
                <Row
                  key={guild.id}
                  title={<Link to={`/admin/guilds/${guild.id}`}>{guild.name}</Link>}
                  facts={[guild.owner && words.owner]}
                />
              ))}
            </List>
          </section>
          <section>
            <h2>{words.bots}</h2>
            <List>
              {account.bots.map((bot) => (
                <Row key={bot.id} title={<Link to={`/admin/users/${bot.id}`}>{bot.name}</Link>} facts={[]} />
              ))}
            </List>
          </section>
        </div>
      )}
    </Loaded>
  );
}

function Actions({ account, path }: { account: Profile; path: string }) {
  const words = useWords(adminWords);
  const name = account.username;
  return (
    <div className="start-line">
      <Button kind="plain" onClick={() => open((close) => <ProfileDialog account={account} onClose={close} />)}>
        {words.editProfile}
      </Button>
      {!account.bot && (
        <Prompt
          label={words.sendNotice}
          subject={name}
          field={words.noticeText}
          hint={words.noticeHint}
          onAnswer={(text) => client.api.post(`${path}/notices`, { text })}
        />
      )}
      {account.locked && (
        <Button kind="plain" onClick={() => change(() => client.api.patch(path, { locked: false }))}>
          {words.unlock}
        </Button>
      )}
      {!account.locked && !account.bot && (
        <Prompt
          label={words.lock}
          subject={name}
          field={words.reason}
          hint={words.lockHint}
          onAnswer={(lock_reason) => client.api.patch(path, { locked: true, lock_reason })}
        />
      )}
      {!account.bot && (
        <Button kind="plain" onClick={() => open((close) => <NewPassword name={name} path={path} onClose={close} />)}>
          {words.newPassword}
        </Button>
      )}
      <AskButton
        icon="leave"
        label={words.logOut}
        title={`${words.logOut}: ${name}`}
        onAnswer={() => change(() => client.api.post(`${path}/logout`))}
      >
        <p>{words.logOutHint}</p>
      </AskButton>
      <AskButton
        hard
        icon="delete"
        label={words.delete}
        title={`${words.delete}: ${name}`}
        onAnswer={() => change(() => client.api.delete(path).then(() => go("/admin/users")))}
      >
        <p>{words.deleteAccountHint}</p>
      </AskButton>
    </div>
  );
}

function NewPassword({ name, path, onClose }: { name: string; path: string; onClose(): void }) {
  const words = useWords(adminWords);
  const [removesTotp, setRemovesTotp] = useState(false);
  return (
    <Ask
      title={`${words.newPassword}: ${name}`}
      answer={words.newPassword}
      onClose={onClose}
      onAnswer={() => change(() => drawPassword(`${path}/password`, { remove_totp: removesTotp }))}
    >
      <p>{words.newPasswordHint}</p>
      <div className="options">
        <Switch label={words.removeTotp} checked={removesTotp} onChange={setRemovesTotp} />
      </div>
    </Ask>
  );
}

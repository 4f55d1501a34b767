import { type ReactNode, useState } from "react";
import { toolWords } from "words/tool";
import { uiWords } from "words/ui";
import { serverNow } from "../../core/clock";
import { duration } from "../../core/i18n/times";
import { isTimedOut } from "../../core/model/permissions";
import { rankOf } from "../../core/model/rank";
import type { Id, Member } from "../../core/model/types";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { Dialog } from "../../ui/dialog";
import { open } from "../../ui/dialog-host";
import { Field, Select, Switch } from "../../ui/field";
import { MenuButton, type MenuItems } from "../../ui/menu";
import { useWords } from "../../ui/strings";
import { attempt } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { changeMember, powers } from "./actions";

/** A menu of what the person may do with a member: name, roles, time-out, kick, ban. Nothing where they may do nothing. */
export function MemberTools({ guild, user }: { guild: Id; user: Id }) {
  const words = useWords(toolWords);
  const name = useValue(() => client.store.nameOf(user, guild), [guild, user]);
  const items = useMemberItems(guild, user);
  return items.length > 0 && <MenuButton label={words.menu(name)} items={() => items} />;
}

/** The same actions as items for another menu. */
export function useMemberItems(guild: Id, user: Id): MenuItems {
  const words = useWords(toolWords);
  const member = useValue(() => client.store.members(guild).get(user), [guild, user]);
  const name = useValue(() => client.store.nameOf(user, guild), [guild, user]);
  // Compared as text: each look makes a new object.
  const can = useValue(
    () => Object.entries(powers(guild, user)).flatMap(([deed, may]) => (may ? [deed] : [])),
    [guild, user],
  );
  if (!member || can.length === 0) return [];
  const props = { guild, member, name };
  return [
    can.includes("rename") && {
      label: words.rename,
      icon: "edit",
      run: () => open((close) => <Rename {...props} onClose={close} />),
    },
    can.includes("roles") && {
      label: words.roles,
      icon: "shield",
      run: () => open((close) => <Roles {...props} onClose={close} />),
    },
    "line",
    can.includes("timeOut") &&
      (isTimedOut(member, serverNow())
        ? {
            label: words.endTimeOut,
            icon: "clock",
            run: () =>
              attempt(words.notTimedOut, () => changeMember(guild, member, { communication_disabled_until: null })),
          }
        : { label: words.timeOut, icon: "clock", run: () => open((close) => <TimeOut {...props} onClose={close} />) }),
    can.includes("kick") && {
      label: words.kick,
      icon: "leave",
      hard: true,
      run: () => open((close) => <Kick {...props} onClose={close} />),
    },
    can.includes("ban") && {
      label: words.ban,
      icon: "close",
      hard: true,
      run: () => open((close) => <Ban {...props} onClose={close} />),
    },
  ];
}

interface DeedProps {
  guild: Id;
  member: Member;
  name: string;
  onClose(): void;
}

function Rename({ guild, member, onClose }: DeedProps) {
  const words = useWords(toolWords);
  const [nick, setNick] = useState(member.nick ?? "");
  const save = () => {
    attempt(words.notRenamed, () => changeMember(guild, member, { nick: nick.trim() || null }));
    onClose();
  };
  return (
    <Dialog title={words.rename} onClose={onClose} onSubmit={save}>
      <Field
        label={words.nick}
        hint={words.nickHint}
        value={nick}
        onChange={setNick}
        placeholder={member.user.global_name || member.user.username}
        maxLength={32}
        autoComplete="off"
        dir="auto"
        data-autofocus
      />
      <div className="answers">
        <Button submit>{words.save}</Button>
      </div>
    </Dialog>
  );
}

/** Switches for the roles below one's own. */
function Roles({ guild, member: first, name, onClose }: DeedProps) {
  const words = useWords(toolWords);
  const member = useValue(() => client.store.members(guild).get(first.user.id) ?? first, [guild, first]);
  const roles = useValue(() => {
    const { store } = client;
    const found = store.guilds.get(guild);
    const me = store.members(guild).get(store.me.get()?.id ?? "");
    const rank = found && me ? rankOf(me, found, (id) => store.roles(guild).get(id)) : 0;
    return [...store.roles(guild).values()]
      .filter((role) => role.id !== guild && !role.managed && role.position < rank)
      .sort((a, b) => b.position - a.position);
  }, [guild]);
  const give = (role: Id, has: boolean) => {
    const rest = member.roles.filter((id) => id !== role);
    attempt(words.notGiven, () => changeMember(guild, member, { roles: has ? [...rest, role] : rest }));
  };
  return (
    <Dialog title={`${words.roles}: ${name}`} onClose={onClose}>
      <div className="options">
        {roles.map((role) => (
          <Switch
            key={role.id}
            label={role.name}
            checked={member.roles.includes(role.id)}
            onChange={(has) => give(role.id, has)}
          />
        ))}
      </div>
    </Dialog>
  );
}

interface SanctionProps {
  title: string;
  text: string;
  /** The button's label. */
  action: string;
  /** Returns whether it worked; if not, the dialog stays with its reason. */
  onConfirm(reason: string): Promise<boolean>;
  onClose(): void;
  children?: ReactNode;
}

/** Confirms a timeout, kick or ban, and asks for the reason that the audit log keeps. */
function Sanction({ title, text, action, onConfirm, onClose, children }: SanctionProps) {
  const words = useWords(toolWords);
  const { cancel } = useWords(uiWords);
  const [reason, setReason] = useState("");
  const [isBusy, setBusy] = useState(false);
  const confirm = async () => {
    if (isBusy) return;
    setBusy(true);
    if (await onConfirm(reason.trim())) onClose();
    setBusy(false);
  };
  return (
    <Dialog title={title} onClose={onClose} onSubmit={confirm}>
      <p>{text}</p>
      {children}
      <Field
        label={words.reason}
        hint={words.reasonHint}
        value={reason}
        onChange={setReason}
        maxLength={512}
        autoComplete="off"
        dir="auto"
        data-autofocus
      />
      <div className="answers">
        <Button kind="plain" onClick={onClose}>
          {cancel}
        </Button>
        <Button kind="hard" submit busy={isBusy}>
          {action}
        </Button>
      </div>
    </Dialog>
  );
}

function TimeOut({ guild, member, name, onClose }: DeedProps) {
  const words = useWords(toolWords);
  const [span, setSpan] = useState("600");
  const start = (reason: string) => {
    const communication_disabled_until = new Date(serverNow() + Number(span) * 1000).toISOString();
    return attempt(words.notTimedOut, () => changeMember(guild, member, { communication_disabled_until }, reason));
  };
  return (
    <Sanction
      title={words.timeOutTitle(name)}
      text={words.timeOutText}
      action={words.timeOut}
      onConfirm={start}
      onClose={onClose}
    >
      <Select
        label={words.howLong}
        value={span}
        onChange={setSpan}
        options={[60, 600, 3600, 86_400, 604_800, 2_419_200].map((one) => ({
          value: String(one),
          label: duration(one),
        }))}
      />
    </Sanction>
  );
}

function Kick({ guild, member, name, onClose }: DeedProps) {
  const words = useWords(toolWords);
  const kick = (reason: string) =>
    attempt(words.notKicked, () => client.api.delete(`/guilds/${guild}/members/${member.user.id}`, undefined, reason));
  return (
    <Sanction
      title={words.kickTitle(name)}
      text={words.kickText}
      action={words.kickIt}
      onConfirm={kick}
      onClose={onClose}
    />
  );
}

function Ban({ guild, member, name, onClose }: DeedProps) {
  const words = useWords(toolWords);
  const [seconds, setSeconds] = useState("0");
  const ban = (reason: string) =>
    attempt(words.notBanned, async () => {
      await client.api.put(
        `/guilds/${guild}/bans/${member.user.id}`,
        { delete_message_seconds: Number(seconds) },
        reason,
      );
      client.queries.invalidate(`bans/${guild}`);
    });
  return (
    <Sanction title={words.banTitle(name)} text={words.banText} action={words.ban} onConfirm={ban} onClose={onClose}>
      <Select
        label={words.clean}
        value={seconds}
        onChange={setSeconds}
        options={Object.entries(words.cleaning).map(([value, label]) => ({ value, label }))}
      />
    </Sanction>
  );
}

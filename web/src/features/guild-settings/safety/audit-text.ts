import { actionStrings } from "strings/action";
import { auditStrings } from "strings/audit";
import { fieldStrings } from "strings/field";
import { guildSettingsStrings } from "strings/guildSettings";
import { notificationStrings } from "strings/notification";
import { permissionStrings } from "strings/permission";
import { safetyStrings } from "strings/safety";
import type { AuditEntry, Change } from "../../../core/api/responses";
import { describeRetention } from "../../../core/i18n/retention";
import { getStrings, type StringsOf } from "../../../core/i18n/strings";
import { formatDateTime, formatDuration } from "../../../core/i18n/times";
import { Permission } from "../../../core/model/permissions";
import type { Id, Retention } from "../../../core/model/types";
import { allMessagesFeature } from "../../../core/notifications/should-notify";
import { hexColor } from "../../../ui/tint";

/** Finds the name of a user, a channel or a role. */
export type NameOf = (id: Id) => string | undefined;
export type Detail = readonly [label: string, text: string];

const sentences: Readonly<Record<number, keyof StringsOf<typeof auditStrings>["did"]>> = {
  10: "createChannel",
  11: "updateChannel",
  12: "deleteChannel",
  20: "kick",
  22: "ban",
  23: "unban",
  25: "changeRoles",
  30: "createRole",
  31: "updateRole",
  32: "deleteRole",
  72: "deleteMessage",
};
const isOverwrite = ({ action_type: type }: AuditEntry) => type >= 13 && type <= 15;
export const isPurge = ({ changes }: AuditEntry) => changes?.[0]?.key === "purged";

/** Who did what to whom. */
export function sentenceOf(entry: AuditEntry, nameOf: NameOf): string {
  const t = getStrings(auditStrings);
  const { action_type: type, changes = [], options = {} } = entry;
  const actor = nameOf(entry.user_id ?? "") ?? getStrings(safetyStrings).somebody;
  const named = changes.find(({ key }) => ["name", "code", "title", "purged"].includes(key));
  // The guild has the id of @everyone.
  const known = type === 1 ? undefined : nameOf(entry.target_id ?? "");
  const target = String(options.auto_moderation_rule_name ?? named?.new_value ?? named?.old_value ?? known ?? "");
  const lockdown = changes.find(({ key }) => key === "lockdown_from");
  if (lockdown) return lockdown.new_value ? t.lock(actor) : t.unlock(actor);
  if (isPurge(entry)) return target ? t.did.purge({ actor, target }) : t.purgeHidden(actor);
  if (sentences[type] === "unban" && !entry.user_id) return t.banEnded(target || t.unknown);
  if (isOverwrite(entry)) {
    return t.override({
      actor,
      target: target || t.unknown,
      subject: options.role_name ?? nameOf(options.id ?? "") ?? t.unknown,
    });
  }
  if (type === 111 && options.message_id && target) return t.movedMessage({ actor, target });
  const isTimeout = changes.some(({ key, new_value }) => key === "communication_disabled_until" && new_value);
  const sentence = isTimeout ? "timeOut" : sentences[type];
  if (sentence && target) return t.did[sentence]({ actor, target });
  const actions = getStrings(actionStrings);
  return `${actor} ${actions[type] ?? actions[1]}${target && `: ${target}`}`;
}

/** What changed. Of permissions and lists it tells only the difference. */
export function detailsOf(entry: AuditEntry, nameOf: NameOf): Detail[] {
  const { options = {} } = entry;
  const changes = entry.redacted || isPurge(entry) ? [] : (entry.changes ?? []);
  if (isOverwrite(entry)) return overwriteDetails(changes);
  const facts = ["channel_id", "count", "members_removed", "delete_member_days", "status"].map((key) => ({
    key,
    new_value: options[key],
  }));
  return describeChanges([...facts, ...changes], nameOf);
}

export function describeChanges(changes: readonly Change[], nameOf: NameOf): Detail[] {
  return changes.flatMap((change) => describe(change, nameOf)).filter(([, text]) => text);
}

const bitsOf = (value: unknown) => BigInt(typeof value === "string" ? value : 0);

export function permissionNames(bits: bigint): string {
  return Object.entries(getStrings(permissionStrings).names)
    .flatMap(([key, { name }]) => (bits & Permission[key as keyof typeof Permission] ? name : []))
    .join(", ");
}

export function overwriteDetails(changes: readonly Change[]): Detail[] {
  const fields = getStrings(fieldStrings);
  const before = (key: string) => bitsOf(changes.find((one) => one.key === key)?.old_value);
  const after = (key: string) => bitsOf(changes.find((one) => one.key === key)?.new_value);
  const details: Detail[] = [
    [fields.allow, permissionNames(after("allow") & ~before("allow"))],
    [fields.deny, permissionNames(after("deny") & ~before("deny"))],
    [
      getStrings(auditStrings).inherited,
      permissionNames((before("allow") | before("deny")) & ~(after("allow") | after("deny"))),
    ],
  ];
  return details.filter(([, text]) => text);
}

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null && !Array.isArray(value);

export function labelOf(key: string): string {
  const { keyword_filter, regex_patterns, allow_list, allowed_domains, mentions, action, presetsText } =
    getStrings(safetyStrings);
  const t = getStrings(guildSettingsStrings);
  const labels: Record<string, string> = {
    ...getStrings(fieldStrings),
    keyword_filter,
    regex_patterns,
    allow_list,
    allowed_domains,
    presets: presetsText,
    mention_total_limit: mentions,
    actions: action,
    color: t.color,
    hoist: t.hoist,
    mentionable: t.mentionable,
    nsfw: t.adult,
    bitrate: t.bitrate,
    user_limit: t.userLimit,
    icon_hash: t.icon,
    banner_hash: t.banner,
    system_channel_id: t.systemChannel,
    afk_channel_id: t.afkChannel,
    afk_timeout: t.afkTimeout,
    verification_level: t.verification,
    preferred_locale: t.language,
    default_message_notifications: getStrings(notificationStrings).guildDefault,
  };
  return (
    labels[key] ??
    key
      .replace(/_(ids?|hash)$/, "")
      .replaceAll("_", " ")
      .replace(/^./, (first) => first.toUpperCase())
  );
}

function describe({ key, old_value: old, new_value: next }: Change, nameOf: NameOf): Detail[] {
  const { $add, $remove } = getStrings(fieldStrings);
  const say = (value: unknown) => textOf(key, value, nameOf);
  if (JSON.stringify(old) === JSON.stringify(next)) return [];
  if (key === "permissions" && typeof (old ?? next) === "string") {
    const [before, after] = [bitsOf(old), bitsOf(next)];
    return [
      [$add, permissionNames(after & ~before)],
      [$remove, permissionNames(before & ~after)],
    ];
  }
  if (key === "trigger_metadata") {
    const [before = {}, after = {}] = [old, next].map((one) => (isRecord(one) ? one : {}));
    return Object.keys({ ...before, ...after }).flatMap((key) =>
      describe({ key, old_value: before[key], new_value: after[key] }, nameOf),
    );
  }
  const label = labelOf(key);
  const changed: Detail[] = [[label, getStrings(auditStrings).changed]];
  if (Array.isArray(old) && Array.isArray(next)) {
    const only = (list: unknown[], other: unknown[]) => {
      const texts = new Set(other.map(say));
      return list
        .map(say)
        .filter((text) => !texts.has(text))
        .join(", ");
    };
    const [added, removed] = [only(next, old), only(old, next)];
    return added || removed
      ? [
          [`${label} · ${$add}`, added],
          [`${label} · ${$remove}`, removed],
        ]
      : changed;
  }
  // Codes mean nothing to a reader, and neither do the defaults of something new.
  if (/(^|_)(type|flags)$|^id$/.test(key)) return old === undefined || next === undefined ? [] : changed;
  if (key.endsWith("_hash") || key === "token") return changed;
  if (old === undefined) return next ? [[label, say(next)]] : [];
  return [[label, `${say(old)} → ${say(next)}`]];
}

function textOf(key: string, value: unknown, nameOf: NameOf): string {
  const t = getStrings(safetyStrings);
  if (value === undefined || value === null) return t.none;
  const { all, mentions, guildDefault } = getStrings(notificationStrings);
  if (key === "default_message_notifications") return value ? mentions : all;
  if (key === "features" && typeof value === "string") {
    return value === allMessagesFeature ? `${guildDefault}: ${all}` : labelOf(value.toLowerCase());
  }
  if (key === "retention") return describeRetention(value as Retention);
  if (typeof value === "boolean") return value ? t.on : t.off;
  if (Array.isArray(value)) return value.map((one) => textOf(key, one, nameOf)).join(", ");
  if (isRecord(value)) {
    if (key === "actions") return [t.block, t.alert, t.timeOut][Number(value.type) - 1] ?? t.on;
    const name = value.name ?? value.title ?? value.values ?? value.label ?? value.description ?? value.emoji_name;
    if (name) return String(name);
    return Object.entries(value)
      .map(([key, one]) => `${labelOf(key)}: ${textOf(key, one, nameOf)}`)
      .join(", ");
  }
  if (typeof value === "number") {
    if (key === "color") return value ? (hexColor(value) ?? t.none) : t.none;
    if (key === "presets") return [t.profanity, t.sexualContent, t.slurs][value - 1] ?? t.on;
    const unit = /(per_user|_pause|_timeout|max_age)$/.test(key) ? 1 : /_(minutes|duration)$/.test(key) ? 60 : 0;
    if (unit) return value ? formatDuration(value * unit) : t.off;
  }
  const text = String(value);
  if (/_(until|from|time)$/.test(key)) return formatDateTime(Date.parse(text));
  const isId = /(^id|_ids?|roles|channels|_tags)$/.test(key) && /^\d+$/.test(text);
  return isId ? (nameOf(text) ?? getStrings(auditStrings).unknown) : text;
}

import type { Id, User } from "../../core/model/types";

export interface FormField {
  field_type: "TERMS" | "TEXT_INPUT" | "PARAGRAPH" | "MULTIPLE_CHOICE";
  label: string;
  description?: string;
  placeholder?: string;
  required: boolean;
  /** The rules. */
  values?: readonly string[];
  choices?: readonly string[];
  /** True for the rules, a text, or the index of a choice. */
  response?: boolean | string | number | undefined;
}

export interface Screening {
  version: string | null;
  description: string | null;
  form_fields: readonly FormField[];
}

export interface JoinRequest {
  id: Id;
  guild_id: Id;
  user_id: Id;
  created_at: string;
  application_status: "STARTED" | "SUBMITTED" | "REJECTED" | "APPROVED";
  reviewed_at: string | null;
  rejection_reason: string | null;
  form_responses: readonly FormField[];
  /** Only moderators get these two. */
  user?: User | null;
  actioned_by_user?: User | null;
}

/** A guild that the person has applied to. */
export interface AppliedGuild {
  id: Id;
  name: string;
  icon: string | null;
  join_request: JoinRequest;
}

export interface OptionalEmoji {
  id: Id | null;
  name: string | null;
}

export interface Option {
  id: Id;
  title: string;
  description: string;
  emoji: OptionalEmoji;
  role_ids: readonly Id[];
  channel_ids: readonly Id[];
}

export interface Prompt {
  id: Id;
  title: string;
  options: readonly Option[];
  single_select: boolean;
  required: boolean;
  in_onboarding: boolean;
}

export interface Onboarding {
  enabled: boolean;
  prompts: readonly Prompt[];
  default_channel_ids: readonly Id[];
  /** The options that the person has chosen. */
  responses: readonly Id[];
}

export interface WelcomeChannel {
  channel_id: Id;
  description: string;
  emoji_id: Id | null;
  emoji_name: string | null;
}

export interface WelcomeScreen {
  description: string | null;
  welcome_channels: readonly WelcomeChannel[];
}

import { table } from "../../core/language/words";

export const accountWords = table({
  register: "Make an account",
  logIn: "Log in",
  headline: ["A place of ", "your own", " to talk"] as [string, string, string],
  welcome: "Good to see you",
  name: "Name",
  foundAs: (name: string) => `Others find you as @${name}. You can change it later.`,
  nameHint: "What others call you.",
  nameMissing: "What shall others call you?",
  nameTaken: (name: string) => `@${name} is taken. Put something behind your name.`,
  password: "Password",
  passwordHint: "At least 8 characters. Four random words are easy to keep.",
  passwordShort: (missing: number) =>
    missing === 1 ? "One more character is needed." : `${missing} more characters are needed.`,
  make: "Make my account",
  login: "Name or e-mail address",
  loginMissing: "The name or address that you registered with.",
  passwordMissing: "It needs your password.",
  wrong: "No account has this name and this password.",
  locked: "This account is locked. Ask whoever runs the server.",
  failed: "That did not work",
  closed: "This server takes no new accounts. Ask whoever runs it.",
  haveOne: "Have an account?",
  haveNone: "New here?",
});

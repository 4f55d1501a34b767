import { useState } from "react";
import { adminWords } from "words/admin";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { Dialog } from "../../ui/dialog";
import { Choices, Switch, TextField } from "../../ui/field";
import { useWords } from "../../ui/strings";
import { toast } from "../../ui/toast";
import { change } from "./requests";

const categories = ["spam", "harassment", "illegal", "other"] as const;
export type Category = (typeof categories)[number];

/** Reports the message or the person whose path in the API is `about`. */
export function ReportDialog({ about, guild, onClose }: { about: string; guild: string | undefined; onClose(): void }) {
  const words = useWords(adminWords);
  const [category, setCategory] = useState<Category>("spam");
  const [comment, setComment] = useState("");
  const [isForServer, setForServer] = useState(false);
  const send = async () => {
    const body = { category, comment, guild_id: guild, queue: isForServer ? "server" : "guild" };
    const { queue } = await client.api.post<{ queue: string }>(`${about}/reports`, body);
    onClose();
    toast(queue === "guild" ? words.sentToGuild : words.sentToServer);
  };
  return (
    <Dialog
      title={about.startsWith("/users") ? words.reportPerson : words.reportMessage}
      onClose={onClose}
      onSubmit={() => change(send)}
    >
      <Choices<Category>
        label={words.category}
        value={category}
        onChange={setCategory}
        options={categories.map((value) => ({ value, label: words[value] }))}
      />
      <TextField
        label={words.comment}
        hint={words.commentHint}
        maxLength={1000}
        value={comment}
        onChange={setComment}
      />
      {guild && (
        <div className="options">
          <Switch label={words.toServer} hint={words.toServerHint} checked={isForServer} onChange={setForServer} />
        </div>
      )}
      <div className="answers">
        <Button submit>{words.send}</Button>
      </div>
    </Dialog>
  );
}

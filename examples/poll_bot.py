"""Secret ballots. Unlike in a built-in poll, members see no names, and no counts before it closes. It needs no permission.

Open polls are kept in polls.sqlite in the working directory. Closing one deletes its votes.
"""
import sqlite3

import discord
from flux_bot import FluxBot, whisper

bot = FluxBot()
database = sqlite3.connect("polls.sqlite", isolation_level=None)
database.executescript("""
    PRAGMA foreign_keys = ON;
    PRAGMA secure_delete = ON;
    CREATE TABLE IF NOT EXISTS polls (id INTEGER PRIMARY KEY, author INTEGER, question TEXT, answers TEXT);
    CREATE TABLE IF NOT EXISTS votes (poll INTEGER REFERENCES polls ON DELETE CASCADE, voter INTEGER, answer TEXT, PRIMARY KEY (poll, voter));
""")


class NewPoll(discord.ui.Modal, title="A secret ballot"):
    question: discord.ui.TextInput["NewPoll"] = discord.ui.TextInput(label="Question", custom_id="question", max_length=200)
    answers: discord.ui.TextInput["NewPoll"] = discord.ui.TextInput(
        label="Answers, one on each line", custom_id="answers", style=discord.TextStyle.paragraph, max_length=1000)

    async def on_submit(self, interaction: discord.Interaction) -> None:
        answers = list(dict.fromkeys(filter(None, map(str.strip, self.answers.value.splitlines()))))
        if not 2 <= len(answers) <= 25 or max(map(len, answers)) > 100:
            await whisper(interaction, f"A poll needs 2 to 25 answers of up to 100 characters. You wrote:\n{self.question}\n{self.answers}")
            return
        database.execute("INSERT INTO polls VALUES (?, ?, ?, ?)", (interaction.id, interaction.user.id, self.question.value, "\n".join(answers)))
        choices = [discord.SelectOption(label=one) for one in answers]
        view = discord.ui.View()
        view.add_item(discord.ui.Select(custom_id=f"vote:{interaction.id}", placeholder="Your vote", options=choices))
        view.add_item(discord.ui.Button(custom_id=f"close:{interaction.id}", label="Close and count"))
        await interaction.response.send_message(f"**{self.question}**", view=view)


@bot.tree.command()
async def ballot(interaction: discord.Interaction) -> None:
    """Begin a secret poll"""
    await interaction.response.send_modal(NewPoll(timeout=3600))


@bot.event
async def on_interaction(interaction: discord.Interaction) -> None:
    """Finds the poll by the id in the component, which also works after a restart."""
    if interaction.type != discord.InteractionType.component:
        return
    data = dict(interaction.data or {})
    poll = int(str(data["custom_id"]).partition(":")[2])
    match database.execute("SELECT author, question, answers FROM polls WHERE id = ?", (poll,)).fetchone(), data.get("values"):
        case None, _:
            await whisper(interaction, "This poll is closed.")
        case _, [answer]:
            database.execute("REPLACE INTO votes VALUES (?, ?, ?)", (poll, interaction.user.id, answer))
            await whisper(interaction, f"You voted for {answer}. You can change that until the poll closes.")
        case (author, question, answers), _ if interaction.user.id == author or interaction.permissions.manage_messages:
            counts = dict(database.execute("SELECT answer, count(*) FROM votes WHERE poll = ? GROUP BY answer", (poll,)))
            lines = [f"- {one}: {counts.get(one, 0)}" for one in sorted(answers.split("\n"), key=lambda one: -counts.get(one, 0))]
            await interaction.response.edit_message(content="\n".join([f"**{question}**", *lines]), view=None)
            database.execute("DELETE FROM polls WHERE id = ?", (poll,))
        case _:
            await whisper(interaction, "Only its author or a moderator can close this poll.")


bot.main()

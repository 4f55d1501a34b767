/// The conversations about the hut itself and its kitchen, in the other guilds, and between friends.
extension DemoCommunity {
    static let weatherStation = """
        == 7w wed 20:12
        ravi: the plan: one ESP32, one SHT41 for temperature and humidity, a solar panel, and the neighbour's wifi
        greta: Der Nachbar weiß davon?
        ravi > greta: the neighbour proposed it! he wants to know when to cut hay
        * 🌾 greta nia
        == 6w sun 16:02
        ravi: It lives. This runs every ten minutes and sleeps in between:

          ```python
          from machine import I2C, Pin, deepsleep
          import network, sht41, urequests

          def reading():
              sensor = sht41.SHT41(I2C(0, scl=Pin(22), sda=Pin(21)))
              return {"celsius": round(sensor.temperature, 1),
                      "humidity": round(sensor.humidity)}

          wifi = network.WLAN(network.STA_IF)
          wifi.active(True)
          wifi.connect("hay", "see hut keys")
          while not wifi.isconnected():
              pass
          urequests.post("http://hut.local:8000/readings", json=reading())
          deepsleep(10 * 60 * 1000)
          ```
        * 🎉 tom nia piotr jonas
        * pinned tom
        tom > ravi: What happens if the wifi is away? I see a `while` that never gives up.
        ravi: …then it looks for wifi until the battery is empty
        tom: That explains Thursday.
        * 😂 ravi nia lin
        ravi: Now it tries for 15 seconds and goes back to sleep:

          ```diff
          -while not wifi.isconnected():
          -    pass
          +deadline = time.ticks_add(time.ticks_ms(), 15_000)
          +while not wifi.isconnected():
          +    if time.ticks_diff(deadline, time.ticks_ms()) < 0:
          +        deepsleep(10 * 60 * 1000)
          ```
        * 👍 tom piotr
        * edited
        == 3w sat 11:20
        ravi: First full week. You can see the front come through on Thursday. Red is air, blue is dew point.
        * file week.png A week of temperatures: day and night until Thursday, then a sharp fall
        * 📈 piotr jonas nia
        jonas: This is more use to me than the forecast for the valley. Could it tell me the wind, too?
        ravi > jonas: ordered an anemometer. It comes in a parcel, the parcel comes when it comes
        == 6d 21:03
        ravi: Question for the people who know MicroPython: does `deepsleep` keep the RTC memory? I want to save readings while \
        there is no wifi.
        piotr: It does, 2 kB. `machine.RTC().memory(b"...")`, see \
        <https://docs.micropython.org/en/latest/library/machine.RTC.html>
        ravi > piotr: 2 kB are 340 readings if I pack them well. That is two days. Perfect
        * 🤓 tom piotr nia
        """

    static let repairs = """
        == 8w sat 14:26
        tom: The tap in the kitchen drips. Once a second. I counted, then I could not stop counting.
        greta: Dichtung ist in der zweiten Schublade, unter den Kerzen.
        tom > greta: Found it. Silence. Beautiful.
        * 🔧 greta nia
        == 5w sun 10:15
        oskar: Carried the new stove door up. 31 kg. My knees would like to speak to whoever chose cast iron.
        * 💪 tom nia jonas maren lin
        nia: That was you
        * 😂 tom greta maren jonas
        == 2w sat 15:40
        tom: Roof, left side: 60 new shingles, two nails in my jacket, one in my lunch.
        tom: What is left for spring:
          - ~~shingles, left side~~
          - ~~gutter~~
          - shingles, right side
          - the window that only Lin can open
        * 🪟 lin nia
        lin: you have to lift it and think of something else
        * 😂 tom greta aylin
        """

    static let hutKeys = """
        == 6w mon 19:00
        nia: The key box has a new code. I tell it to you in person, not here.
        greta: Gut so.
        == 4d 20:18
        tom: Neighbour's number is on the inside of the pantry door now, next to the fuse box. ||It was on a napkin before.||
        * 👍 nia greta
        """

    static let recipes = """
        == 4w sun 09:12
        yusuf: **Hut bread**, one hob, one pot with a lid

          500 g flour · 350 g water · 10 g salt · 2 g yeast

          1. Stir in the evening. No kneading, you are tired.
          2. Fold it in the morning.
          3. 45 minutes in the covered pot, very low, turn it once.
        * 🍞 nia greta oskar lin ravi tom
        * pinned greta
        ravi: can confirm that it also holds a camera
        * 😂 yusuf aylin nia
        == 3w wed 18:33
        oskar: Soup for nine: everything that is left, one onion more than you think, pepper.
        greta > oskar: Und Liebstöckel!
        oskar: And lovage. Greta watches.
        * 🌿 greta lin
        == 5d 12:04
        lin: blueberries are ripe above the bog :kettle: who wants jam
        * 🫐 nia yusuf sofia bea aylin maren greta
        """

    static let pressDays = """
        == 4w sat 13:10
        aylin: The rollers are back from the workshop. First one to ink them badly makes coffee for a month.
        * ☕ piotr sofia
        == 3d 19:22
        sofia: Concert posters, 60 pieces, two colours. Could I have the press on Thursday evening?
        piotr: Thursday is free. I leave the key with the bakery.
        sofia > piotr: The bakery again. You only do this to make me buy a Franzbrötchen.
        * 🥐 piotr nia
        """

    static let typeDrawer = """
        == 5w tue 20:45
        lin: we have 11 lower-case e left in the 24 point. eleven. who writes without e
        aylin: French people, once
        * 🤓 piotr lin
        """

    static let rehearsals = """
        == 2w sun 17:30
        sofia: Next time from bar 40. Basses, the F is a friend, not a suggestion.
        * 😂 oskar nia greta
        oskar: We heard it
        == 6d 18:15
        greta: Ich bringe Tee mit.
        * 🍵 sofia nia yusuf oskar
        """

    static let conversations = [
        Conversation(
            people: ["nia", "maren"],
            talk: """
                == 2w fri 18:20
                maren: Do you have the list of who can drive up on the work weekend?
                nia: Tom, Greta, and Piotr if we count the train
                * 😂 maren
                == 2d 21:06
                maren: Bea asked whether she may come on Saturday. I said not the ridge, but she is keen. Shall we do the lake \
                again next week, just for her and whoever is tired?
                nia: Yes please. I am whoever is tired
                maren: I knew it
                nia: I put it in the calendar, Saturday, 9 o'clock, cake unknown
                * 🍰 maren
                """),
        Conversation(
            people: ["nia", "aylin"], unread: 1,
            talk: """
                == 8d 18:40
                aylin: Can I use the morning picture for the club's card?
                nia: You took it!
                aylin: Your hut, though
                nia: Everybody's hut. Yes, do.
                * ❤️ aylin
                == 21m
                aylin: Card is printed! 100 pieces, the green came out well. I bring them on Saturday.
                """),
        Conversation(
            people: ["nia", "piotr"], isRequest: true,
            talk: """
                == 1d 19:40
                piotr: Hello Nia, we have not met yet. Is there a bed left in the hut on Saturday?
                """),
        Conversation(
            people: ["nia", "ravi"],
            talk: """
                == 3w sat 11:31
                ravi: do you think I can mount a wind meter on the chimney
                nia: Ask the chimney sweep. Ask Greta first.
                ravi: I am a little afraid of both
                """),
        Conversation(
            people: ["nia", "yusuf", "oskar", "greta"], name: "Saturday breakfast",
            talk: """
                == 3d 19:02
                yusuf: I bring two loaves. Who brings butter?
                greta: Butter und Marmelade.
                oskar: I bring Oskar
                * 😂 nia yusuf greta
                nia: Coffee. A lot of it.
                """),
    ]
}
